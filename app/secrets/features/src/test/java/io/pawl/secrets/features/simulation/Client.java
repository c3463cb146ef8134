// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.simulation.SimulationInternals.NodeProcess;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.pipeline.Request;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Sends each attempt to a random process, and retries under the same idempotency key while the
 * outcome is unknown. It often times out early, so that attempts race on different members.
 */
record Client(World world, Map<NodeProcess, InMemoryMember> servers) {
  private static final Duration RECONNECTION_TIME = Duration.ofMillis(10);
  private static final Duration MAX_SHORT_TIMEOUT = Duration.ofMillis(300);

  /** Longer than the pipeline retries. */
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(15);

  /** What a member returns when it runs out of time to retry. The attempt had no effect. */
  private static final Set<Sentinel> TRANSIENT =
      Set.of(
          LogError.NO_LEADER,
          LogError.OVERLOADED,
          ClusterError.CLOCK_UNTRUSTED,
          CoreError.KEY_REPLACED,
          CoreError.AUTHORIZATION_STALE);

  /**
   * The outcome of the last attempt.
   *
   * @param wasRetried whether an earlier attempt may have taken effect, or still may
   */
  record Response<T>(Outcome<T> outcome, boolean wasRetried) {
    Optional<Sentinel> failure() {
      return outcome instanceof Outcome.Failure<T> failure
          ? Optional.of(failure.fault().sentinel())
          : Optional.empty();
    }

    boolean failedWith(Sentinel sentinel) {
      return failure().equals(Optional.of(sentinel));
    }

    boolean isUnavailable() {
      return failure().filter(TRANSIENT::contains).isPresent();
    }
  }

  /** Gives up if the member is unavailable, unless an earlier attempt is in doubt. */
  <T> CompletableFuture<Response<T>> call(
      Caller caller, Function<InMemoryMember, Operation<T>> operation) {
    return attempt(caller, newKey(), operation, false);
  }

  /** Makes one attempt, and returns its value if it is known to have succeeded. */
  <T> CompletableFuture<Optional<T>> tryAsOperator(
      Function<InMemoryMember, Operation<T>> operation) {
    return send(InMemoryMember.OPERATOR, newKey(), operation, false)
        .thenApply(
            response ->
                response
                    .filter(it -> !it.isUnavailable())
                    .map(it -> InMemoryMember.resultOf(it.outcome())));
  }

  private String newKey() {
    return "0-" + HexFormat.of().toHexDigits(world.random().nextLong());
  }

  <T> CompletableFuture<T> callAsOperator(Function<InMemoryMember, Operation<T>> operation) {
    return callUntilAvailable(InMemoryMember.OPERATOR, operation);
  }

  /** Calls until a member is available, and expects success. */
  <T> CompletableFuture<T> callUntilAvailable(
      Caller caller, Function<InMemoryMember, Operation<T>> operation) {
    return call(caller, operation)
        .thenCompose(
            response ->
                response.isUnavailable()
                    ? callUntilAvailable(caller, operation)
                    : completedFuture(InMemoryMember.resultOf(response.outcome())));
  }

  private <T> CompletableFuture<Response<T>> attempt(
      Caller caller,
      String key,
      Function<InMemoryMember, Operation<T>> operation,
      boolean isRetry) {
    return send(caller, key, operation, isRetry)
        .thenCompose(
            response ->
                response
                    .filter(it -> !isRetry || !it.isUnavailable())
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> attempt(caller, key, operation, true)));
  }

  /** Completes with no response if the outcome is unknown. */
  private <T> CompletableFuture<Optional<Response<T>>> send(
      Caller caller,
      String key,
      Function<InMemoryMember, Operation<T>> operation,
      boolean isRetry) {
    NodeProcess process = world.anyProcess();
    InMemoryMember member = requireNonNull(servers.get(process));
    Request request =
        new Request(caller, "TEST /", Optional.of(key), 0, process::execute, member.lease(caller));
    CompletableFuture<Optional<Response<T>>> received =
        member
            .serve(request, () -> operation.apply(member))
            .thenApply(outcome -> Optional.of(new Response<>(outcome, isRetry)));
    Duration timeout = world.oneIn(4) ? LONG_TIMEOUT : world.upTo(MAX_SHORT_TIMEOUT);
    Runnable abandon = () -> received.complete(Optional.empty());
    world.time().schedule(timeout, abandon);
    process.exit().thenRun(() -> world.time().schedule(RECONNECTION_TIME, abandon));
    return received.thenApply(
        response -> {
          if (response.isEmpty()) {
            world.record(Event.NO_RESPONSE, process + " " + key);
          } else if (response.get().failedWith(CoreError.OUTCOME_UNKNOWN)) {
            world.record(Event.OUTCOME_UNKNOWN, process + " " + key);
            return Optional.empty();
          }
          return response;
        });
  }
}
