// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.core.internal.replica.transaction.ClaimQueue;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Gets one transaction a turn on contended rows. Thread-safe.
///
/// A transaction that keeps conflicting waits in its node's [WaitingLine], which proposes a claim
/// for it. Once the claim is first in the cluster's [ClaimQueue], other transactions on those rows
/// hold back until this one has committed or given up.
final class Claimant {
  private final WaitingLine line;

  /// The transaction's place in the line, which completes with its claim. Null unless the
  /// transaction is waiting or has a claim.
  private final AtomicReference<@Nullable CompletableFuture<OpenClaim>> place =
      new AtomicReference<>();

  private volatile Optional<Long> claimId = Optional.empty();
  private volatile Duration lastRunTime = Duration.ZERO;

  Claimant(WaitingLine line) {
    this.line = line;
  }

  /// Records how long the function took, which determines the length of the next turn.
  void recordRun(Duration duration) {
    lastRunTime = duration;
  }

  /// The id that the transaction's commit must carry to end its turn.
  Optional<Long> claimId() {
    return claimId;
  }

  /// Records that the commit has ended the turn, so that [#release] need not.
  void recordCommit() {
    place.set(null);
  }

  /// Returns the keys that this transaction must claim, if an earlier claim holds its changes back.
  /// If its reads or its writes are too many for a claim, that set keeps at most one range, which
  /// conflicts with the earlier claim. Covering all keys with wider ranges instead could make large
  /// transactions on different rows wait for each other again and again.
  Optional<WantedKeys> keysIfHeldBack(Changes changes, Replica replica) {
    ClaimQueue queue = replica.transactions().claims();
    if (queue.isEmpty()) {
      return Optional.empty();
    }
    Footprint reads = changes.keysRead();
    Footprint writes = changes.keysWritten();
    return queue
        .conflictAhead(claimId, reads, writes)
        .map(ahead ->
            new WantedKeys(reads.narrowed(ahead.writes()), writes.narrowed(ahead.reads())));
  }

  /// Gives up any earlier turn, and waits for one on these keys. Fails with `TRANSACTION_CONFLICT`
  /// if the call should back off instead.
  CompletableFuture<Void> awaitTurn(WantedKeys keys, Call<?> call, Replica replica) {
    release();
    if (!canClaim(replica)) {
      return failedFuture(OpenClaim.notGranted());
    }
    call.describeWait(
        "Other transactions have claimed the same rows, and go first. If this persists, write those rows less often.");
    Scheduler scheduler = call.scheduler();
    Duration turnLength = ClaimQueue.turnFor(lastRunTime);
    CompletableFuture<OpenClaim> granted =
        line.enter(
            new WaitingLine.Request(
                keys,
                call.latestStartNanos(turnLength),
                () -> OpenClaim.propose(keys, turnLength, replica, scheduler)));
    place.set(granted);
    if (call.outcome().hasEnded()) {
      release(); // The release at the end of the call may have missed this place.
    }
    return granted
        .whenComplete((_, thrown) -> {
          if (thrown instanceof Fault lineIsFull) {
            call.outcome().fail(lineIsFull); // Retrying would only add to the overload.
          }
        })
        .thenCompose(claim -> {
          claimId = Optional.of(claim.id());
          return claim.turn();
        });
  }

  private boolean canClaim(Replica replica) {
    // A function that would outlast its turn would only hold up the others.
    return lastRunTime.compareTo(ClaimQueue.MAX_TURN) < 0
        && replica.transactions().claims().hasRoom();
  }

  /// Leaves the line, or ends a turn that no commit has ended.
  void release() {
    claimId = Optional.empty();
    CompletableFuture<OpenClaim> granted = place.getAndSet(null);
    // Canceling leaves the line. It fails if the claim has been granted, which must then be ended.
    if (granted != null && !granted.cancel(false)) {
      granted.thenAccept(OpenClaim::release);
    }
  }
}
