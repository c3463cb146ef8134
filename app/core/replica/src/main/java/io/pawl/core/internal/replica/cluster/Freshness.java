// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.LongSupplier;

/// What a member knows about how current its state is, and so whether a call can do without a read
/// barrier. Thread-safe.
public final class Freshness {
  private static final Duration RECENT = Duration.ofSeconds(1);

  private final ReplicatedLog log;
  private final LongSupplier appliedRevision;
  private final Scheduler scheduler;
  private final LongAccumulator acknowledgedRevision = new LongAccumulator(Math::max, 0);

  /// When a read barrier that has passed was started.
  private volatile OptionalLong caughtUpAtNanos = OptionalLong.empty();

  /// Before its last restart or repair, this node has applied no change beyond this index.
  @GuardedBy("this")
  private long previouslyAppliedBound = Long.MAX_VALUE;

  private volatile boolean canServeStaleReads;

  public Freshness(ReplicatedLog log, LongSupplier appliedRevision, Scheduler scheduler) {
    this.log = log;
    this.appliedRevision = appliedRevision;
    this.scheduler = scheduler;
  }

  /// Completes once this member has applied every acknowledged write, or fails with `NO_LEADER`.
  public CompletableFuture<Void> catchUp() {
    long start = scheduler.nanos();
    return log.readBarrier()
        .thenAccept(isCurrent -> {
          if (!isCurrent) {
            throw LogError.NO_LEADER.fault("This member cannot catch up with a quorum.");
          }
          caughtUpAtNanos = OptionalLong.of(start);
          canServeStaleReads = true;
        });
  }

  /// Records one of this member's commits. A follower learns of it before it can apply it.
  public void recordAcknowledged(long revision) {
    acknowledgedRevision.accumulate(revision);
  }

  /// Whether this member has caught up within the last second, and has applied its own commits. No
  /// safety depends on this.
  public boolean isProbablyCurrent() {
    OptionalLong start = caughtUpAtNanos;
    return start.isPresent()
        && scheduler.nanos() - start.getAsLong() < RECENT.toNanos()
        && appliedRevision.getAsLong() >= acknowledgedRevision.get();
  }

  /// Whether the state is at least as new as any that this node has had before. After a crash or a
  /// repair, the store is behind until the log has been applied again.
  public boolean canServeStaleReads() {
    return canServeStaleReads;
  }

  /// Finds out without a quorum whether stale reads can be served. Call this periodically, on a
  /// thread that may block.
  ///
  /// A member applies only entries that are durable in its log, so the log's last change bounds
  /// what it has applied before. A member that has lost its log joins again, and the entry that
  /// adds it is later than any that it has applied.
  public synchronized void observeLog() {
    if (!canServeStaleReads && log.status().role() != MemberRole.JOINING) {
      previouslyAppliedBound = Math.min(previouslyAppliedBound, log.lastChangeIndex());
      if (log.status().applied() >= previouslyAppliedBound) {
        canServeStaleReads = true;
      }
    }
  }
}
