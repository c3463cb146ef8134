// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.backup;

import com.google.common.base.Throwables;
import com.google.common.collect.Comparators;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.system.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a node's backups. All file operations run on a thread of their own, so a hung backup disk
/// stops neither requests nor a shutdown. Thread-safe.
///
/// A backup is first written to a *staging* file on the data disk. It is then copied to the backup
/// directory, verified, and published in the [BackupSeries].
///
/// Every member writes its own backups. If only the leader did, the newest backup could be on the
/// machine that has just failed.
public final class ScheduledBackups {
  /// How often to call [#tick].
  public static final Duration TICK_INTERVAL = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(5);

  /// How long an attempt may run before it is reported as stuck, unless the interval is shorter.
  private static final Duration MAX_DURATION = Duration.ofHours(1);

  private final BackupSchedule schedule;
  private final NodeName node;
  private final Supplier<Path> staging;
  private final Supplier<Path> ledger;
  private final Scheduler clock;
  private final Executor thread;

  private volatile boolean isAbandoned;

  @GuardedBy("this")
  private boolean isRunning;

  @GuardedBy("this")
  private boolean needsRecheck;

  /// When to start the next attempt, or to report the running one as stuck.
  @GuardedBy("this")
  private long deadlineNanos;

  @GuardedBy("this")
  private Optional<Instant> lastSuccess = Optional.empty();

  @GuardedBy("this")
  private long failures;

  @GuardedBy("this")
  private boolean isFailing;

  /// The member whose state is backed up. Its methods block.
  public interface Source {
    /// Waits for every acknowledged write, and returns the cluster's id if the member serves.
    Optional<ClusterId> catchUp();

    /// The space that must stay free on the data disk.
    long marginBytes();

    void write(Path file);

    /// Throws unless the file is an authentic backup of the current cluster, and the KEK alone is
    /// enough to read it.
    void verify(Path file);
  }

  /// The two paths are suppliers, which throw once the data directory has been replaced.
  ///
  /// @param staging the file that a backup is written to first. It is on the data disk, because the
  ///   store cannot close during that write, and the backup disk may hang
  /// @param ledger the file on the data disk that lists the backups which this node has written
  public ScheduledBackups(
      BackupSchedule schedule,
      NodeName node,
      Supplier<Path> staging,
      Supplier<Path> ledger,
      Scheduler clock,
      Executor thread) {
    this.schedule = schedule;
    this.node = node;
    this.staging = staging;
    this.ledger = ledger;
    this.clock = clock;
    this.thread = thread;
    this.deadlineNanos = clock.nanos();
  }

  public synchronized MemberStatus.Backups status() {
    return new MemberStatus.Backups(
        schedule.interval().toSeconds(), lastSuccess, failures, isFailing);
  }

  /// Makes the next tick check the latest backup again. Call this when a new member starts.
  public synchronized void recheck() {
    needsRecheck = true;
  }

  /// Starts a backup if one may be due, or reports the running one if it is stuck. Does not block.
  public synchronized void tick(Source source) {
    boolean isDue = clock.nanos() - deadlineNanos >= 0 || (needsRecheck && !isRunning);
    if (!isDue || isAbandoned) {
      return;
    }
    setDeadlineIn(MAX_DURATION);
    if (isRunning) {
      recordFailure("is taking too long. The disk may be hung, or the interval too short.");
      return;
    }
    isRunning = true;
    needsRecheck = false;
    thread.execute(() -> attempt(source));
  }

  /// Abandons the backup in progress, and starts no other. Call this before the member stops, so
  /// that the resulting failure of the backup is not reported.
  public synchronized void abandon() {
    isAbandoned = true;
  }

  private void attempt(Source source) {
    Duration delay = MAX_RETRY_DELAY;
    try {
      Optional<ClusterId> cluster = source.catchUp();
      // If the member is not serving yet, try again at the next tick.
      delay = cluster.isPresent() ? backUpIfDue(source, cluster.get()) : Duration.ZERO;
    } catch (IOException | RuntimeException e) {
      if (!isAbandoned) {
        recordFailure("failed, and will be retried. " + Throwables.getRootCause(e));
      }
    } finally {
      finish(delay);
    }
  }

  /// Writes a backup if one is due, and returns the time until the next. The schedule is based on
  /// the newest backup in the ledger, so restarts neither postpone nor multiply backups.
  private Duration backUpIfDue(Source source, ClusterId cluster) throws IOException {
    DurableFile.createDirectories(schedule.directory());
    BackupSeries series =
        new BackupSeries(schedule.directory(), this::ledgerUnlessAbandoned, node, cluster);
    series.prune(schedule.keep());
    Instant now = Instant.ofEpochMilli(clock.millis());
    Optional<Instant> latest =
        series
            .latest()
            .filter(it -> !it.time().isAfter(now) && isUsable(it.file(), source))
            .map(BackupSeries.Entry::time);
    latest.ifPresent(this::recordLatest);
    Instant due = latest.map(time -> time.plus(schedule.interval())).orElse(now);
    if (due.isAfter(now)) {
      recordSuccess(latest.orElseThrow());
      return Duration.between(now, due);
    }
    stageAndPublish(source, series, now);
    series.prune(schedule.keep());
    recordSuccess(now);
    return schedule.interval();
  }

  private void stageAndPublish(Source source, BackupSeries series, Instant now) throws IOException {
    try {
      source.write(staging.get());
      requireSpace(source);
      Path published = series.publish(staging.get(), now, copy -> verifyCopy(copy, source));
      LOG.info("Wrote and verified the backup {}.", published);
    } finally {
      Files.deleteIfExists(staging.get());
    }
  }

  /// A closed node no longer owns its data directory, so an abandoned backup must not use it.
  private Path ledgerUnlessAbandoned() {
    requireNotAbandoned();
    return ledger.get();
  }

  /// Verifies a copy before it is published. An erasure of old keys deletes the staging file, and
  /// the copy must then be discarded too.
  private void verifyCopy(Path copy, Source source) {
    source.verify(copy);
    requireNotAbandoned();
    if (Files.notExists(staging.get())) {
      throw StoreError.STORE_UNAVAILABLE.fault(
          "An erasure has discarded this backup, because it may hold old keys.");
    }
  }

  private void requireNotAbandoned() {
    if (isAbandoned) {
      throw new CancellationException("The node is shutting down.");
    }
  }

  /// Whether a backup counts toward the schedule. It does not if it is damaged, is of another
  /// cluster, or needs a KEK that has been replaced.
  private static boolean isUsable(Path backup, Source source) {
    try {
      source.verify(backup);
      return true;
    } catch (Fault e) {
      if (e.sentinel() == KekError.KEK_UNAVAILABLE) {
        throw e;
      }
      LOG.info("The latest backup does not count, so another one is due. {}", e.detail());
      return false;
    }
  }

  /// Throws if the backup directory is on the data disk, and a copy would leave too little free
  /// there.
  private void requireSpace(Source source) throws IOException {
    Path staged = staging.get();
    boolean isDataDisk =
        Files.getAttribute(staged, "unix:dev")
            .equals(Files.getAttribute(schedule.directory(), "unix:dev"));
    if (isDataDisk
        && staged.toFile().getUsableSpace() - Files.size(staged) < source.marginBytes()) {
      throw new IOException(
          "The data disk is nearly full. Delete old backups and keep fewer, or use another disk.");
    }
  }

  private synchronized void recordLatest(Instant backup) {
    lastSuccess = Optional.of(backup);
  }

  private synchronized void recordSuccess(Instant backup) {
    recordLatest(backup);
    isFailing = false;
  }

  private synchronized void recordFailure(String problem) {
    failures++;
    isFailing = true;
    LOG.error("The backup to {} {}", schedule.directory(), problem);
  }

  private synchronized void finish(Duration delay) {
    isRunning = false;
    setDeadlineIn(delay);
  }

  /// Sets the deadline after a delay, but no later than one interval from now.
  @GuardedBy("this")
  private void setDeadlineIn(Duration delay) {
    deadlineNanos = clock.nanos() + Comparators.min(delay, schedule.interval()).toNanos();
  }
}
