// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.system.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// What a member keeps in memory for its transactions: their readers, the triggers of watches, and
/// the queue of claims. None of it is replicated, and no commit's outcome depends on it.
/// Thread-safe.
public final class LocalTransactions implements ApplyListener, AutoCloseable {
  private final NodeId node;
  private final Scheduler scheduler;
  private final Readers readers;
  private final Triggers triggers = new Triggers();
  private final ClaimQueue claims;

  public LocalTransactions(LocalStore store, NodeName name, Scheduler scheduler) {
    this.node = NodeId.of(name);
    this.scheduler = scheduler;
    this.readers = new Readers(store);
    this.claims = new ClaimQueue(scheduler);
  }

  /// Tells the readers and the triggers which of the application's rows have changed. Then queues
  /// the entry's claims, and ends those whose transactions have committed.
  @Override
  public void aroundCommit(
      List<Proposal> entry,
      List<Result> results,
      Map<Bytes, Optional<Bytes>> writes,
      Runnable commit) {
    List<Command> accepted =
        IntStream.range(0, entry.size())
            .filter(index -> results.get(index) instanceof Result.Done)
            .mapToObj(index -> entry.get(index).command())
            .toList();

    NavigableMap<Bytes, Optional<Bytes>> rows =
        new TreeMap<>(Maps.filterKeys(writes, ApplicationRows::includes));

    readers.aroundCommit(entry.size(), rows, commit);
    triggers.fire(rows.navigableKeySet());
    Iterables.filter(accepted, Claim.class).forEach(claims::add);
    Iterables.filter(accepted, Commit.class).forEach(it -> it.claim().ifPresent(claims::end));
  }

  /// Makes every transaction and watch start over. Their readers need no notice, because the store
  /// fails the views of the state that it has replaced.
  @Override
  public void afterInstallation() {
    triggers.fireAll();
    claims.endAll();
  }

  /// Identifies this node in its claims.
  public NodeId node() {
    return node;
  }

  Scheduler scheduler() {
    return scheduler;
  }

  public Readers readers() {
    return readers;
  }

  Triggers triggers() {
    return triggers;
  }

  public ClaimQueue claims() {
    return claims;
  }

  /// Fails the reads in progress, and wakes whatever waits for a change or a turn. The calls then
  /// retry, and so continue once a repair has replaced the member.
  @Override
  public void close() {
    readers.close();
    triggers.fireAll();
    claims.endAll();
  }
}
