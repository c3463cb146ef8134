// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.jobs.SingleFlight;
import io.pawl.core.internal.replica.keys.DiskBudget;
import io.pawl.core.internal.replica.keys.StoreEraser;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.store.RewritePacer;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.State;
import io.pawl.ports.log.LogMaintenance;
import io.pawl.ports.system.Scheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Erases old keys from a member's data directory. Thread-safe.
///
/// Once the key ring has changed, the store is *outdated*: its files may hold the earlier ring.
/// This class then rewrites the store, by copying its rows within the [DiskBudget]. It does so on
/// [request][#erase], or else in the [background][#tick]. A requested erasure also deletes the
/// staged backups, and fails while the directory holds data that the member does not use.
public final class DataDirectoryEraser implements StoreEraser {
  /// How often to call [#tick].
  public static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(DataDirectoryEraser.class);

  /// The pause after a failed rewrite. It is long, because the attempt may have written most of a
  /// copy.
  private static final Duration RETRY_DELAY = Duration.ofMinutes(15);

  private static final Duration READER_POLL_INTERVAL = Duration.ofMillis(10);

  private final NodeSettings settings;
  private final DataDirectory directory;
  private final Scheduler scheduler;
  private final MemberIdentity member;
  private final LocalStore store;
  private final Consumer<Fault> onCorruption;
  private final SingleFlight<Void> background = new SingleFlight<>();

  private final AtomicInteger runningRewrites = new AtomicInteger();
  private volatile Optional<KeyRing> ringAtLastTick = Optional.empty();

  /// The rewrites that have run out of space since the last one that succeeded.
  private final AtomicInteger copiesThatDidNotFit = new AtomicInteger();

  public DataDirectoryEraser(
      NodeSettings settings,
      DataDirectory directory,
      Scheduler scheduler,
      MemberIdentity member,
      LocalStore store,
      Consumer<Fault> onCorruption) {
    this.settings = settings;
    this.directory = directory;
    this.scheduler = scheduler;
    this.member = member;
    this.store = store;
    this.onCorruption = onCorruption;
  }

  @Override
  public void check() {
    requireNoOtherData();
  }

  @Override
  public void erase(LogMaintenance log) {
    try {
      rewrite(log);
      directory.backups().deleteOutgoing();
      requireNoOtherData();
    } catch (RuntimeException e) {
      if (!Failures.isDueToShutdown(e)) {
        // The caller may be another member, which receives only a summary.
        LOG.warn("Cannot erase the old keys from this member's files.", e);
      }
      throw e;
    }
  }

  private void requireNoOtherData() {
    List<Path> others = directory.filesOf(member).unusedData();
    if (!others.isEmpty()) {
      throw ClusterError.COMPACTION_INCOMPLETE.fault(
          "This data directory contains the files of another member or storage engine, which may hold old keys. Delete or move them: %s.",
          others);
    }
  }

  private void rewrite(LogMaintenance log) {
    if (store.isOutdated()) {
      budget(log).requireRoomForErasure();
    }
    runningRewrites.incrementAndGet();
    try {
      store.rewriteIfOutdated(pacer(log));
      copiesThatDidNotFit.set(0);
    } catch (Fault fault) {
      if (fault.sentinel() == StoreError.STORE_CORRUPTED) {
        onCorruption.accept(fault);
      } else if (fault.sentinel() == StoreError.DISK_SPACE_LOW) {
        copiesThatDidNotFit.incrementAndGet();
      }
      throw fault;
    } finally {
      runningRewrites.decrementAndGet();
    }
  }

  private RewritePacer pacer(LogMaintenance log) {
    return new RewritePacer() {
      @Override
      public void beforeBatch() {
        budget(log).requireRoomForSnapshot();
      }

      @Override
      public void awaitReaders() {
        Uninterruptibles.sleepUninterruptibly(READER_POLL_INTERVAL);
      }
    };
  }

  /// Measures the disk. Each copy that did not fit raises the estimated size of the data by a
  /// quarter, so that the next attempt waits for more space.
  DiskBudget budget(LogMaintenance log) {
    return new DiskBudget(
        settings.name().value(),
        settings.diskSpace(),
        log.nextSnapshotBytes() * (4 + copiesThatDidNotFit.get()) / 4);
  }

  /// Whether the store has yet to be rewritten, and no rewrite is under way.
  boolean hasPendingWork() {
    return runningRewrites.get() == 0 && store.isOutdated();
  }

  /// Starts a rewrite in the background, if one is due and there is room for it.
  public void tick(LogMaintenance log) {
    rewriteInBackground(log, this::hasSettled);
  }

  /// Like [#tick], but does not wait for the key ring to stay unchanged for an interval.
  public void rewriteSoon(LogMaintenance log) {
    rewriteInBackground(log, store::isOutdated);
  }

  private void rewriteInBackground(LogMaintenance log, BooleanSupplier isDue) {
    background.run(() ->
        scheduler
            .blocking(() -> rewriteIf(isDue, log))
            .thenAccept(_ -> {})
            .exceptionallyCompose(this::postpone));
  }

  private boolean rewriteIf(BooleanSupplier isDue, LogMaintenance log) {
    boolean canStart = isDue.getAsBoolean() && budget(log).spareBytes() >= 0;
    if (canStart) {
      rewrite(log);
    }
    return canStart;
  }

  /// Whether the store is outdated, and the key ring is the same as at the previous call, which was
  /// one tick ago. A rotation is often followed by another, and a single rewrite then covers both.
  private boolean hasSettled() {
    Optional<KeyRing> current = KeyRing.storedIn(new State(store)).filter(_ -> store.isOutdated());
    boolean isDue = current.isPresent() && current.equals(ringAtLastTick);
    ringAtLastTick = current;
    return isDue;
  }

  /// Returns a future that completes when the next attempt may start. Until then, [#background] is
  /// busy, and so ignores the ticks.
  private CompletableFuture<Void> postpone(Throwable failure) {
    Throwable cause = Failures.causeOf(failure);
    // A lack of space needs no delay, because the next attempt waits until the budget allows it.
    if (cause instanceof Fault fault
        && fault.sentinel().isAnyOf(StoreError.STORE_CLOSED, StoreError.DISK_SPACE_LOW)) {
      return completedFuture(null);
    }
    LOG.warn(
        "Cannot rewrite the store under the current key. The node will retry in {} minutes.",
        RETRY_DELAY.toMinutes(),
        cause);
    return scheduler.after(RETRY_DELAY);
  }
}
