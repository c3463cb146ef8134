// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.core.internal.replica.transaction.ClaimQueue;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One transaction's part in taking turns (ADR 0111). It makes a {@link Claim} once the transaction
 * has lost a few times, or once another's claim holds it back. Thread-safe.
 *
 * <p>The futures of this class complete once the function should run again. They fail with {@code
 * TRANSACTION_CONFLICT} if the call should back off first.
 */
final class Claimant {
  /** The open claim. Null after a commit or a release. */
  private final AtomicReference<@Nullable Proposed> proposed = new AtomicReference<>();

  private volatile Duration lastRun = Duration.ZERO;

  private record Proposed(long id, Replica replica) {}

  void recordRun(Duration duration) {
    lastRun = duration;
  }

  /** The id that the transaction's commit must carry to end its turn. */
  Optional<Long> claimId() {
    return Optional.ofNullable(proposed.get()).map(Proposed::id);
  }

  void recordCommit() {
    proposed.set(null);
  }

  /**
   * Returns the keys with which to queue up, if an earlier claim holds these changes back. They may
   * be narrowed, but are never widened. Otherwise, large transactions on different rows could keep
   * each other queueing.
   */
  Optional<WantedKeys> keysIfHeldBack(Changes changes, Replica replica) {
    ClaimQueue queue = replica.storage().transactions().claims();
    if (queue.isEmpty()) {
      return Optional.empty();
    }
    Footprint reads = changes.keysRead();
    Footprint writes = changes.keysWritten();
    return queue
        .conflictAhead(claimId(), reads, writes)
        .map(
            ahead ->
                new WantedKeys(reads.narrowed(ahead.writes()), writes.narrowed(ahead.reads())));
  }

  /** Claims these keys, in place of any that the transaction has claimed before. */
  CompletableFuture<Void> awaitTurn(WantedKeys keys, Attempt attempt) {
    Replica replica = attempt.replica();
    ClaimQueue queue = replica.storage().transactions().claims();
    Claim claim =
        new Claim(
            claimId().orElseGet(() -> replica.ports().entropy().nextBytes(Long.BYTES).getLong()),
            replica.storage().transactions().node().bits(),
            ClaimQueue.turnFor(lastRun).toMillis(),
            keys.reads(),
            keys.writes());
    // A function that would outlast its turn would only hold up the others.
    if (lastRun.compareTo(ClaimQueue.MAX_TURN) >= 0
        || !queue.hasRoom()
        || claim.since().isAfter(replica.storage().applier().clusterVersion())) {
      return failedFuture(conflict());
    }
    attempt.waitFor("Other transactions have claimed the same rows, and go first.");
    return attempt
        .inBackground(() -> propose(claim, replica, attempt))
        .thenCompose(result -> awaitApplied(claim, result, replica))
        .thenCompose(applied -> queue.turnOf(claim.id()));
  }

  /** A claim changes no row, so the call's {@link Doubts} do not include it. */
  private CompletableFuture<Result> propose(Claim claim, Replica replica, Attempt attempt) {
    proposed.set(new Proposed(claim.id(), replica));
    return replica
        .consensus()
        .proposeOwn(claim)
        .whenComplete(
            (result, thrown) -> {
              if (attempt.hasCallEnded()) {
                // The release at the end of the call may have overtaken the claim.
                release(new Proposed(claim.id(), replica));
              }
            });
  }

  private static CompletableFuture<Void> awaitApplied(Claim claim, Result result, Replica replica) {
    if (!(result instanceof Result.Done)) {
      return failedFuture(conflict());
    }
    return replica.storage().transactions().claims().contains(claim)
        ? completedFuture(null)
        : replica.consensus().catchUp();
  }

  /**
   * Ends a claim that no commit has ended, so that others need not wait until its turn runs out.
   */
  void release() {
    Optional.ofNullable(proposed.getAndSet(null)).ifPresent(Claimant::release);
  }

  private static void release(Proposed claim) {
    Replica replica = claim.replica();
    try {
      var unused =
          replica
              .ports()
              .scheduler()
              .blocking(() -> replica.consensus().proposeOwn(Commit.releasing(claim.id())));
    } catch (RejectedExecutionException stopped) {
      // The turn runs out instead.
    }
  }

  private static Fault conflict() {
    return CoreError.TRANSACTION_CONFLICT.fault("Another transaction has used the same rows.");
  }
}
