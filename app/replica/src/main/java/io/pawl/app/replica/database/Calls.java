// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica.database;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.replica.Replica;
import io.pawl.app.replica.jobs.Proposer;
import io.pawl.app.replica.jobs.Threads;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind.Retry;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.ports.log.LogError;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs an application's calls after a read barrier, and retries them. Thread-safe. */
final class Calls {
  static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  private final Supplier<Replica> serving;
  private final Scheduler scheduler;

  /** In the order of their start, so that a simulation aborts them in the same order every time. */
  private final Set<Call<?>> running = Collections.synchronizedSet(new LinkedHashSet<>());

  private volatile Optional<Fault> abortReason = Optional.empty();

  /** One attempt at a call. It starts on a thread that may block. */
  interface Body<T> {
    CompletableFuture<T> run(Replica member, Call<T> call);
  }

  Calls(Supplier<Replica> serving, Scheduler scheduler) {
    this.serving = serving;
    this.scheduler = scheduler;
  }

  /** Runs a call whose attempts are short. */
  <T> CompletableFuture<T> run(Body<T> body) {
    return start(new Call<>(Set.of(), Duration.ofMinutes(1), body));
  }

  /** Runs a call whose attempts may take long, and also retries after these refusals. */
  <T> CompletableFuture<T> runLong(Set<Sentinel> transients, Body<T> body) {
    return start(new Call<>(transients, Duration.ofHours(1), body));
  }

  private <T> CompletableFuture<T> start(Call<T> call) {
    running.add(call);
    abortReason.ifPresentOrElse(call::fail, () -> call.attemptAfter(completedFuture(null)));
    return call.outcome;
  }

  void abort(Fault reason) {
    abortReason = Optional.of(reason);
    List.copyOf(running).forEach(call -> call.fail(reason));
  }

  /** The attempts at one call, which follow each other. */
  final class Call<T> implements Proposer {
    private final Set<Sentinel> transients;
    private final Duration stuckAfter;
    private final Body<T> body;
    private final CompletableFuture<T> outcome = new CompletableFuture<>();
    private volatile long startNanos = scheduler.nanos();

    /** The id of a proposal that has taken effect, or may yet. Later attempts must reuse it. */
    private volatile Optional<RequestId> unsettled = Optional.empty();

    private volatile boolean mayHaveStepped;
    private volatile boolean hasFailed;

    /** The member of the current attempt. A repair may replace it before the next. */
    private volatile Optional<Replica> member = Optional.empty();

    Call(Set<Sentinel> transients, Duration stuckAfter, Body<T> body) {
      this.stuckAfter = stuckAfter;
      this.transients = transients;
      this.body = body;
    }

    private void attemptAfter(CompletableFuture<?> delay) {
      CompletableFuture<T> attempt =
          delay
              .thenRun(() -> member = Optional.of(serving.get()))
              .thenCompose(found -> member.orElseThrow().catchUp())
              .thenComposeAsync(current -> body.run(member.orElseThrow(), this), this::execute);
      CompletableFuture<Void> timer = scheduler.after(stuckAfter);
      CompletableFuture<T> ended = resume(attempt);
      var unusedAlarm = timer.thenRun(() -> failUnlessDone(ended));
      var unused =
          ended.whenComplete((value, failure) -> timer.complete(null)).whenComplete(this::finish);
    }

    private void finish(T value, @Nullable Throwable thrown) {
      if (thrown == null) {
        running.remove(this);
        outcome.complete(value);
        return;
      }
      Throwable cause = Threads.causeOf(thrown);
      boolean hasTime = !outcome.isDone() && scheduler.nanos() - startNanos < TIMEOUT.toNanos();
      if (hasTime && cause instanceof Fault fault && isTransient(fault.sentinel())) {
        attemptAfter(scheduler.after(RETRY_DELAY));
      } else {
        fail(cause);
      }
    }

    private boolean isTransient(Sentinel error) {
      return switch (error.kind().retry()) {
        case IMMEDIATELY, SHORTLY, WITH_BACKOFF, ELSEWHERE -> true;
        case NEVER, ONCE_RESOLVED -> transients.contains(error);
      };
    }

    private void failUnlessDone(CompletableFuture<T> attempt) {
      if (!attempt.isDone()) {
        fail(
            LogError.OVERLOADED.fault(
                "The call is stuck. Check the disk and the KEK, and that no callback blocks."));
      }
    }

    private void fail(Throwable cause) {
      hasFailed = true;
      running.remove(this);
      outcome.completeExceptionally(
          unsettled.isPresent() || mayHaveStepped
              ? CoreError.OUTCOME_UNKNOWN.fault(cause, "No attempt could be confirmed.")
              : cause);
    }

    /** Restarts the timeout, because what the call waits for has made progress. */
    void extend() {
      startNanos = scheduler.nanos();
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
      Replica proposer = member.orElseThrow();
      Optional<RequestId> earlier = unsettled;
      RequestId id =
          earlier.orElseGet(() -> proposer.ports().entropy().requestId(state().revision()));
      unsettled = Optional.of(id);
      checkNotFailed();
      return resume(proposer.propose(new Proposal(id, command)))
          .thenApply(
              result -> {
                if (result instanceof Result.Refused refused) {
                  // Only a verdict on the request also settles its earlier attempts.
                  unsettled =
                      earlier.filter(any -> refused.sentinel().kind().retry() != Retry.NEVER);
                }
                return result;
              });
    }

    /** Follows the record of a change, so that a failure either prevents or reports the change. */
    private void checkNotFailed() {
      checkState(!hasFailed, "The call has already failed.");
    }

    /** Takes a step of a membership change, which may take effect even if it times out. */
    CompletableFuture<Void> stepOutsideLog(Supplier<CompletableFuture<Void>> step) {
      mayHaveStepped = true;
      checkNotFailed();
      return step.get()
          .whenComplete(
              (done, thrown) ->
                  mayHaveStepped =
                      thrown == null
                          || (Threads.causeOf(thrown) instanceof Fault fault
                              && isTransient(fault.sentinel())));
    }

    @Override
    public State state() {
      return member.orElseThrow().state();
    }

    @Override
    public CompletableFuture<Void> barrier() {
      return resume(member.orElseThrow().catchUp());
    }

    @Override
    public <R> CompletableFuture<R> blocking(Supplier<R> task) {
      return scheduler.blocking(task);
    }

    @Override
    public <R> CompletableFuture<R> resume(CompletableFuture<R> future) {
      return future.whenCompleteAsync((value, failure) -> {}, this::execute);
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
}
