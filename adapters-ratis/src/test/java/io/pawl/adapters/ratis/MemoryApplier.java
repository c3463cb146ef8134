// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.Applier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A fake applier that records the number and log position of every proposal it applies. */
final class MemoryApplier implements Applier {
  private static final LogPosition NOTHING = new LogPosition(0, 0);

  private final List<Applied> entries = new ArrayList<>();
  private LogPosition synced = NOTHING;

  private int snapshotsRead;

  /** Blocks {@link #apply} while incomplete. */
  private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

  /** Applying the proposal with this number throws. */
  private final long poison;

  private record Applied(LogPosition at, List<Long> requests) {}

  MemoryApplier() {
    this(-1);
  }

  MemoryApplier(long poison) {
    this.poison = poison;
  }

  @Override
  public synchronized LogPosition applied() {
    return entries.isEmpty() ? NOTHING : entries.get(entries.size() - 1).at();
  }

  /**
   * Blocks {@link #apply} until {@link #resume}, or for a minute so that a failed test cannot hang.
   */
  void block() {
    gate = new CompletableFuture<Boolean>().completeOnTimeout(true, 1, TimeUnit.MINUTES);
  }

  void resume() {
    gate.complete(true);
  }

  @Override
  public List<Result> apply(LogPosition at, List<Proposal> requests) {
    gate.join();
    return applyNow(at, requests);
  }

  private synchronized List<Result> applyNow(LogPosition at, List<Proposal> requests) {
    if (!at.isAfter(applied())) {
      return List.of();
    }
    List<Long> numbers = requests.stream().map(request -> request.id().low()).toList();
    if (numbers.contains(poison)) {
      throw new Fault(Sentinel.STORE_UNAVAILABLE, "The disk is full.");
    }
    entries.add(new Applied(at, numbers));
    return numbers.stream().<Result>map(number -> new Result.Done(number, 0)).toList();
  }

  synchronized int snapshotsRead() {
    return snapshotsRead;
  }

  synchronized List<Long> requests() {
    return entries.stream().flatMap(entry -> entry.requests().stream()).toList();
  }

  /**
   * Returns the state that would survive a crash, which loses everything since the last snapshot.
   */
  synchronized MemoryApplier afterCrash() {
    MemoryApplier left = new MemoryApplier(poison);
    entries.stream().filter(entry -> !entry.at().isAfter(synced)).forEach(left.entries::add);
    left.synced = synced;
    return left;
  }

  @Override
  public synchronized LogPosition writeSnapshot(Path file) {
    List<String> lines = new ArrayList<>();
    for (Applied entry : entries) {
      lines.add(entry.at().term() + " " + entry.at().index());
      entry.requests().forEach(number -> lines.add(number.toString()));
    }
    try {
      Files.write(file, lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    synced = applied();
    return synced;
  }

  @Override
  public synchronized void readSnapshot(Path file) {
    snapshotsRead++;
    entries.clear();
    try {
      for (String line : Files.readAllLines(file)) {
        int space = line.indexOf(' ');
        if (space < 0) {
          entries.get(entries.size() - 1).requests().add(Long.parseLong(line));
        } else {
          LogPosition at =
              new LogPosition(
                  Long.parseLong(line.substring(0, space)),
                  Long.parseLong(line.substring(space + 1)));
          entries.add(new Applied(at, new ArrayList<>()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    synced = applied();
  }
}
