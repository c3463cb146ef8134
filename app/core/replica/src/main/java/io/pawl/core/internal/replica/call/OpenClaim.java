// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.transaction.ClaimQueue;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Confidential;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/// A [Claim] that this node has proposed, and must end with a commit or a release. A claim changes
/// no row, so it leaves no call in doubt. Thread-safe.
final class OpenClaim {
  private final Replica replica;
  private final Scheduler scheduler;
  private final Claim claim;
  private final CompletableFuture<Result> response;
  private final CompletableFuture<Void> turn;

  private OpenClaim(Replica replica, Scheduler scheduler, Claim claim) {
    this.replica = replica;
    this.scheduler = scheduler;
    this.claim = claim;
    this.response = proposeInBackground(claim);
    this.turn = response.exceptionally(_ -> new Result.Unknown()).thenCompose(this::awaitTurn);
  }

  /// Proposes a new claim in the background.
  ///
  /// @param scheduler the scheduler for calls. The replica's own may be busy with the KEK, or with
  ///   a rewrite of the store
  static OpenClaim propose(
      WantedKeys keys, Duration turnLength, Replica replica, Scheduler scheduler) {
    Claim claim =
        new Claim(
            replica.ports().entropy().nextBytes(Long.BYTES).getLong(),
            replica.transactions().node().bits(),
            turnLength.toMillis(),
            keys.reads(),
            keys.writes());
    return new OpenClaim(replica, scheduler, claim);
  }

  private CompletableFuture<Result> proposeInBackground(Confidential command) {
    try {
      return scheduler.blocking(() -> sealAndPropose(command)).thenCompose(sent -> sent);
    } catch (RejectedExecutionException stopped) {
      return failedFuture(stopped);
    }
  }

  private CompletableFuture<Result> sealAndPropose(Confidential command) {
    RequestId id = replica.consensus().newRequestId();
    return replica
        .keys()
        .sealers()
        .active(Runnable::run)
        .thenCompose(
            sealer -> replica.consensus().propose(SealedCommand.seal(id, command, sealer)));
  }

  /// Waits for the turn of a claim that was accepted. This member may not have applied the claim
  /// yet, and its queue would take an unknown claim for one that has ended. So it catches up first.
  private CompletableFuture<Void> awaitTurn(Result result) {
    if (!(result instanceof Result.Done)) {
      return failedFuture(notGranted());
    }
    ClaimQueue queue = replica.transactions().claims();
    CompletableFuture<Void> applied =
        queue.contains(claim) ? completedFuture(null) : replica.consensus().catchUp();
    return applied.thenCompose(_ -> queue.turnOf(claim.id()));
  }

  long id() {
    return claim.id();
  }

  /// Completes once the turn has begun, on a thread that must not block. Fails if the claim may not
  /// have reached the queue.
  CompletableFuture<Void> turn() {
    return turn;
  }

  /// Ends the claim without a write, so that others need not wait until its turn runs out. The
  /// release waits for the claim's response, because it could otherwise overtake the claim.
  void release() {
    response.handle((_, _) -> proposeInBackground(Commit.releasing(id())));
  }

  /// What a transaction without a claim fails with, so that it backs off and starts over.
  static Fault notGranted() {
    return CoreError.TRANSACTION_CONFLICT.fault("Another transaction has used the same rows.");
  }
}
