// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.ports.Applier;
import io.pawl.ports.error.StoreError;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A fake applier that records the number and log position of every proposal it applies. */
final class MemoryApplier implements Applier {
  static final Catalog CATALOG = new Catalog(List.of(new RegistrySlice()));

  private static final LogPosition NOTHING = new LogPosition(0, 0);

  private final List<Applied> entries = new ArrayList<>();
  private LogPosition synced = NOTHING;

  private int snapshotsRead;
  private volatile ClusterVersion version = ClusterVersion.INITIAL;

  /** Blocks {@link #apply} and {@link #readSnapshot} while incomplete. */
  private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

  /** Applying the proposal with this number throws. */
  private final long poison;

  private record Applied(LogPosition position, List<Long> proposals) {}

  MemoryApplier() {
    this(-1);
  }

  MemoryApplier(long poison) {
    this.poison = poison;
  }

  @Override
  public Catalog catalog() {
    return CATALOG;
  }

  @Override
  public synchronized LogPosition applied() {
    return entries.isEmpty() ? NOTHING : entries.get(entries.size() - 1).position();
  }

  @Override
  public ClusterVersion clusterVersion() {
    return version;
  }

  /** Blocks {@link #apply} and {@link #readSnapshot} until {@link #resume}. */
  void block() {
    gate = new CompletableFuture<>();
  }

  /** Whether a call is blocked. */
  boolean isWaiting() {
    return gate.getNumberOfDependents() > 0;
  }

  void resume() {
    gate.complete(true);
  }

  @Override
  public List<Result> apply(LogPosition position, List<Proposal> proposals) {
    Deadline.join(gate);
    return applyNow(position, proposals);
  }

  private synchronized List<Result> applyNow(LogPosition position, List<Proposal> proposals) {
    if (!position.isAfter(applied())) {
      return List.of();
    }
    List<Long> numbers = proposals.stream().map(proposal -> proposal.id().low()).toList();
    if (numbers.contains(poison)) {
      throw new Fault(StoreError.STORE_UNAVAILABLE, "The disk is full.");
    }
    entries.add(new Applied(position, numbers));
    for (Proposal proposal : proposals) {
      if (proposal.command() instanceof Command.Upgrade upgrade) {
        version = version.max(upgrade.target());
      }
    }
    return numbers.stream().<Result>map(number -> new Result.Done(number, 0)).toList();
  }

  synchronized int snapshotsRead() {
    return snapshotsRead;
  }

  synchronized List<Long> proposals() {
    return entries.stream().flatMap(entry -> entry.proposals().stream()).toList();
  }

  /**
   * Returns the state that would survive a crash, which loses everything since the last snapshot.
   */
  synchronized MemoryApplier afterCrash() {
    MemoryApplier survivor = new MemoryApplier(poison);
    entries.stream()
        .filter(entry -> !entry.position().isAfter(synced))
        .forEach(survivor.entries::add);
    survivor.synced = synced;
    return survivor;
  }

  @Override
  public synchronized LogPosition writeSnapshot(Path file) {
    List<String> lines = new ArrayList<>();
    for (Applied entry : entries) {
      lines.add(entry.position().term() + " " + entry.position().index());
      entry.proposals().forEach(number -> lines.add(number.toString()));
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
  public void verifySnapshot(Path file) {}

  @Override
  public void readSnapshot(Path file) {
    gate.join();
    readNow(file);
  }

  private synchronized void readNow(Path file) {
    snapshotsRead++;
    entries.clear();
    try {
      for (String line : Files.readAllLines(file)) {
        int space = line.indexOf(' ');
        if (space < 0) {
          entries.get(entries.size() - 1).proposals().add(Long.parseLong(line));
        } else {
          LogPosition position =
              new LogPosition(
                  Long.parseLong(line.substring(0, space)),
                  Long.parseLong(line.substring(space + 1)));
          entries.add(new Applied(position, new ArrayList<>()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    synced = applied();
  }
}
