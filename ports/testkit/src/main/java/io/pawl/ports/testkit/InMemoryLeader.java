// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static java.util.Objects.requireNonNullElse;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogCipher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/// The leader's part of an [InMemoryLog], for one term. It queues proposals, appends them in
/// batches, and completes their results once its process has applied them.
final class InMemoryLeader {
  private final long term;
  private final InMemoryLogDisk disk;
  private final LogCipher cipher;
  private final Runnable onAppend;
  private final long firstIndex;
  private final List<Pending> queue = new ArrayList<>();

  /// The proposals of each entry that was appended, but not applied yet.
  private final Map<LogPosition, List<Pending>> appended = new HashMap<>();

  private record Pending(Proposal proposal, CompletableFuture<Result> result) {}

  /// Starts the term with a configuration, as Ratis does.
  InMemoryLeader(long term, InMemoryLogDisk disk, LogCipher cipher, Runnable onAppend) {
    this.term = term;
    this.disk = disk;
    this.cipher = cipher;
    this.onAppend = onAppend;
    this.firstIndex = disk.last().index() + 1;
    appendConfiguration();
  }

  void appendConfiguration() {
    append(/* isConfiguration= */ true, cipher::macConfiguration);
  }

  /// Queues a proposal for the next [#flush].
  CompletableFuture<Result> add(Proposal proposal) {
    Pending pending = new Pending(proposal, new CompletableFuture<>());
    queue.add(pending);
    return pending.result();
  }

  /// Appends one entry for the queued proposals, or refuses all of them.
  void flush() {
    List<Pending> batch = List.copyOf(queue);
    queue.clear();
    if (batch.isEmpty()) {
      return;
    }
    List<Proposal> entry = batch.stream().map(Pending::proposal).toList();
    try {
      BinaryOperator<byte[]> mac = cipher.mac(entry);
      byte[] content = Proposal.encode(entry).toArray();
      append(/* isConfiguration= */ false, context -> mac.apply(content, context));
      appended.put(disk.last(), batch);
    } catch (Fault fault) {
      batch.forEach(
          it -> it.result().complete(new Result.Refused(fault.sentinel(), fault.detail())));
    }
  }

  /// @param authenticate returns the entry's envelope, given the bytes that bind it to its position
  private void append(boolean isConfiguration, UnaryOperator<byte[]> authenticate) {
    LogPosition position = new LogPosition(term, disk.last().index() + 1);
    byte[] envelope = authenticate.apply(InMemoryLogDisk.Entry.contextOf(position));
    disk.append(new InMemoryLogDisk.Entry(position, isConfiguration, Bytes.wrap(envelope)));
    onAppend.run();
  }

  /// Completes the proposals of an applied entry, if it is of this term.
  void respond(LogPosition entry, List<Result> results) {
    List<Pending> batch = requireNonNullElse(appended.remove(entry), List.of());
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).result().complete(results.get(i));
    }
  }

  /// The index of this term's first entry. Once that entry is applied, so is everything that
  /// earlier leaders have acknowledged.
  long firstIndex() {
    return firstIndex;
  }

  InMemoryLogDisk disk() {
    return disk;
  }
}
