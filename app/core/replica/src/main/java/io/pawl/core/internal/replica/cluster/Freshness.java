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

  /// When the read barrier that passed most recently was started.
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

  /// Records the revision of a commit that this member proposed. A follower can get the leader's
  /// response before it has applied that commit, and is known to be behind until then.
  public void recordAcknowledged(long revision) {
    acknowledgedRevision.accumulate(revision);
  }

  /// Whether this member has caught up within the last second, and has applied its own commits.
  /// This is only a hint that a transaction may skip its first barrier.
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
  /// A member applies only entries that are durable in its log. So before its restart, it cannot
  /// have applied anything beyond the log's last change. Every call finds such a bound, and the
  /// lowest is kept. Once the member has applied that much, it has caught up with its former state.
  ///
  /// This holds for a member that has lost its log too, once it has joined again: the entry that
  /// adds it is later than any that it applied before.
  public synchronized void observeLog() {
    if (!canServeStaleReads && log.status().role() != MemberRole.JOINING) {
      previouslyAppliedBound = Math.min(previouslyAppliedBound, log.lastChangeIndex());
      if (log.status().applied() >= previouslyAppliedBound) {
        canServeStaleReads = true;
      }
    }
  }
}
