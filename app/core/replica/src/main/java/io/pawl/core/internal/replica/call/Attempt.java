// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Proposer;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** One attempt at a {@link Call}, on one replica. Thread-safe. */
final class Attempt implements Proposer {
  private final Call<?> call;
  private final Replica replica;
  private final Call.Host host;
  private volatile boolean hasCaughtUp;

  Attempt(Call<?> call, Replica replica, Call.Host host) {
    this.call = call;
    this.replica = replica;
    this.host = host;
  }

  Replica replica() {
    return replica;
  }

  /** Passes a read barrier. Completes on a thread that must not block. */
  CompletableFuture<Void> catchUp() {
    waitFor("This member is still waiting for the leader.");
    return replica.consensus().catchUp().thenRun(() -> hasCaughtUp = true);
  }

  /** Whether the replica has applied every write that was acknowledged before the call. */
  boolean hasCaughtUp() {
    return hasCaughtUp;
  }

  /** Whether this failure would end the call, and tell its caller that it has had no effect. */
  boolean wouldReportNoEffect(Throwable failure) {
    return !call.retries().policy().isTransient(failure) && call.doubts().equals(Doubts.NONE);
  }

  @Override
  public CompletableFuture<Result> propose(Command command) {
    RequestId id =
        call.doubts().proposal().or(call::requestId).orElseGet(replica.consensus()::newRequestId);
    return resume(submit(() -> completedFuture(new Proposal(id, command))));
  }

  /**
   * Prepares a proposal and sends it, unless an earlier attempt has a result by now. A large
   * proposal may take longer to commit than the log waits for a response, so every retry could time
   * out too. Completes on a thread that must not block.
   */
  CompletableFuture<Result> submit(Supplier<CompletableFuture<Proposal>> prepare) {
    Doubts before = call.doubts();
    return before
        .proposal()
        .flatMap(earlier -> StateMachine.earlierResult(state(), earlier))
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> prepare.get().thenCompose(this::send))
        .thenApply(
            result -> {
              call.afterChange(doubts -> doubts.afterResponse(result, before));
              return result;
            });
  }

  private CompletableFuture<Result> send(Proposal proposal) {
    waitFor("The leader has not responded.");
    var unused = call.beforeChange(doubts -> doubts.proposing(proposal.id()));
    return replica.consensus().propose(proposal);
  }

  /** Whether an earlier attempt's proposal has taken effect, or may yet. */
  boolean isInDoubt() {
    return call.doubts().proposal().isPresent();
  }

  @Override
  public CompletableFuture<Void> changeMembers(Supplier<CompletableFuture<Void>> step) {
    Doubts before = call.beforeChange(doubts -> doubts.withMembershipChange(true));
    return completedFuture(step)
        .thenCompose(Supplier::get)
        .whenComplete(
            (done, thrown) -> {
              boolean mayHaveTakenEffect =
                  before.membershipChange()
                      || thrown == null
                      || call.retries().policy().isTransient(Threads.causeOf(thrown));
              call.afterChange(doubts -> doubts.withMembershipChange(mayHaveTakenEffect));
            });
  }

  /** Records what this attempt is waiting for, which a timeout's message will quote. */
  void waitFor(String description) {
    call.waitFor(description);
  }

  /**
   * When the call becomes too late to start a step that can take this long. A call with a short
   * timeout gets the first half of it in any case.
   */
  long lateAtNanos(Duration step) {
    Retries retries = call.retries();
    long timeout = retries.policy().timeout().toNanos();
    return retries.startNanos() + Math.max(timeout - step.toNanos(), timeout / 2);
  }

  /** Restarts the call's timeout, because what it waits for has made progress. */
  void extendCall() {
    call.extend();
  }

  /** Ends the call with this exception, even if it looks like a transient one. */
  void failCall(Throwable thrown) {
    call.failWithOwn(thrown);
  }

  Scheduler scheduler() {
    return host.scheduler();
  }

  boolean hasCallEnded() {
    return call.hasEnded();
  }

  @Override
  public State state() {
    return replica.state();
  }

  @Override
  public CompletableFuture<Void> barrier() {
    return resume(replica.consensus().catchUp());
  }

  @Override
  public <R> CompletableFuture<R> blocking(Supplier<R> task) {
    return host.scheduler().blocking(task);
  }

  @Override
  public <R> CompletableFuture<R> resume(CompletableFuture<R> future) {
    return future.whenCompleteAsync((value, failure) -> {}, this::execute);
  }

  /** Starts a step on one of Pawl's threads that may block, unless the call has ended by then. */
  <R> CompletableFuture<R> inBackground(Supplier<CompletableFuture<R>> step) {
    return blocking(
            () -> {
              call.requireNotEnded();
              return step.get();
            })
        .thenCompose(started -> started);
  }

  private void execute(Runnable task) {
    var unused =
        blocking(
            () -> {
              task.run();
              return task;
            });
  }
}
