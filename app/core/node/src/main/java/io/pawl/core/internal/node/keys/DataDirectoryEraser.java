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

/// Erases old keys from a real member's data directory. It rewrites the store after the key ring
/// has changed, either on request or in the background, and keeps that rewrite within the
/// [DiskBudget]. A requested erasure also deletes the staged backups. Thread-safe.
public final class DataDirectoryEraser implements StoreEraser {
  /// How often to call [#tick].
  public static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(DataDirectoryEraser.class);

  /// Long, because a failed attempt may have written most of a copy.
  private static final Duration RETRY_DELAY = Duration.ofMinutes(15);

  private static final Duration READER_POLL_INTERVAL = Duration.ofMillis(10);

  private final NodeSettings settings;
  private final DataDirectory directory;
  private final Scheduler scheduler;
  private final MemberIdentity member;
  private final LocalStore store;
  private final Consumer<Fault> onCorruption;
  private final SingleFlight<Void> background = new SingleFlight<>();

  private final AtomicInteger rewrites = new AtomicInteger();
  private volatile Optional<KeyRing> previous = Optional.empty();

  /// Each raises the budget by a quarter, so that the next copy waits for more space.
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
    rewrites.incrementAndGet();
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
      rewrites.decrementAndGet();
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

  /// Measures the disk.
  DiskBudget budget(LogMaintenance log) {
    return new DiskBudget(
        settings.name().value(),
        settings.diskSpace(),
        log.nextSnapshotBytes() * (4 + copiesThatDidNotFit.get()) / 4);
  }

  /// Whether the store has yet to be rewritten, and no rewrite is under way.
  boolean hasPendingWork() {
    return rewrites.get() == 0 && store.isOutdated();
  }

  /// Starts a rewrite in the background, if one is due and there is room for it.
  public void tick(LogMaintenance log) {
    rewriteInBackground(log, this::hasSettled);
  }

  /// Like [#tick], but does not wait for the keys to settle.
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

  /// Whether the store is outdated, and the keys have not changed for a whole interval. A rotation
  /// is often followed by another, and a single rewrite covers both.
  private boolean hasSettled() {
    Optional<KeyRing> current = KeyRing.storedIn(new State(store)).filter(_ -> store.isOutdated());
    boolean isDue = current.isPresent() && current.equals(previous);
    previous = current;
    return isDue;
  }

  private CompletableFuture<Void> postpone(Throwable failure) {
    Throwable cause = Failures.causeOf(failure);
    // The budget decides when to retry after a lack of space.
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
