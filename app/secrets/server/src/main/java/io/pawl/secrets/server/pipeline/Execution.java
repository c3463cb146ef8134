// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.clock.ClockReading;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.pipeline.OperationSpec.Trait;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One request in progress. The {@link Pipeline} drives it, and a use case sees only the part that
 * its {@link Context} exposes. Not thread-safe.
 */
final class Execution {
  private final Environment environment;
  private final Queues queues;
  private final Request request;

  private final Authorization authorization;
  private final Attempts attempts;
  private final RequestAudit audit;
  private final long deadline;

  private OperationSpec operation;

  /** The mounts that the operation was selected for. */
  private Optional<MountLookup> route = Optional.empty();

  /** The last restore that had been committed when the request was first authorized. */
  private Optional<Long> lastRestore = Optional.empty();

  /** The revision at which the operation was last authorized. */
  private Optional<Long> authorizedAt = Optional.empty();

  Execution(
      Environment environment,
      Queues queues,
      Request request,
      Authorization authorization,
      OperationSpec operation,
      long deadline) {
    this.environment = environment;
    this.queues = queues;
    this.request = request;
    this.operation = operation;
    this.authorization = authorization;
    this.attempts = new Attempts(environment, request.idempotencyKey());
    this.audit = new RequestAudit(environment, request, authorization);
    this.deadline = deadline;
  }

  /** Continues the request with another operation. */
  void select(OperationSpec selected, MountLookup mounts) {
    operation = selected;
    route = Optional.of(mounts);
    authorizedAt = Optional.empty();
    audit.reset();
  }

  OperationSpec operation() {
    return operation;
  }

  /**
   * Reads the clock. A local operation takes it to be right, so that monitoring and joining keep
   * working, as does a node without a log, where nothing expires.
   */
  ClockReading time() {
    return isLocal() || operation.is(Trait.TRUSTS_OWN_CLOCK)
        ? ClockReading.trusting(environment.clock().millis())
        : environment.clock().read();
  }

  State state() {
    return environment.state();
  }

  boolean isOverdue() {
    return request.lease().isAbandoned() || environment.scheduler().nanos() - deadline >= 0;
  }

  <T> CompletableFuture<T> blocking(Supplier<T> task) {
    return inTurn(queues.blocking(), 1, () -> environment.scheduler().blocking(task));
  }

  /**
   * Runs a task in its account's turn. The turn lasts until a worker has picked up the result, so
   * that results cannot pile up waiting for one.
   */
  <T> CompletableFuture<T> inTurn(
      FairQueue queue, long weight, Supplier<CompletableFuture<T>> task) {
    return queue.submit(
        request.lease().account(),
        weight,
        request.executor(),
        () -> {
          requireClient();
          return resume(task.get());
        });
  }

  void requireClient() {
    if (request.lease().isAbandoned()) {
      throw ApiError.CLIENT_DISCONNECTED.fault("The connection has been closed.");
    }
  }

  CompletableFuture<Void> after(Duration delay) {
    return resume(environment.scheduler().after(delay));
  }

  <T> CompletableFuture<T> resume(CompletableFuture<T> future) {
    return future.isDone()
        ? future
        : future.whenCompleteAsync((value, failure) -> {}, request.executor());
  }

  CompletableFuture<Void> barrier() {
    if (environment.replica().isEmpty()) {
      throw ClusterError.NOT_INITIALIZED.fault("This node cannot verify tokens yet.");
    }
    return catchUp()
        .thenAccept(
            isCurrent -> {
              if (!isCurrent) {
                throw LogError.NO_LEADER.fault("This member cannot catch up with a quorum.");
              }
              authorize();
            });
  }

  void authorize() {
    authorizedAt = Optional.empty();
    // Read the revision first, so that a concurrent change makes it stale.
    Optional<Long> revision = isLocal() ? Optional.empty() : Optional.of(state().revision());
    authorize(state());
    authorizedAt = revision;
  }

  /** Authorizes the request again, unless nothing has been applied since the last time. */
  void authorizeIfChanged() {
    if (!authorizedAt.equals(Optional.of(state().revision()))) {
      authorize();
    }
  }

  void authorize(State state) {
    requireServing(state);
    requireRouted(state);
    authorization.check(operation, state, time());
    // Check the route again: the state may have advanced, and the guard must match the mounts.
    requireRouted(state);
    route.ifPresent(mounts -> mounts.premises().forEach(authorization::relyOn));
  }

  /** Throws if a restore is replacing the data. */
  private void requireServing(State state) {
    if (!isLocal()) {
      requireNoRestoreSinceStart();
      lastRestore = lastRestore.or(() -> Optional.of(RestoreTable.lastCommitted(state)));
      Fault.throwIfPresent(RestoreTable.outage(state));
    }
  }

  /**
   * Throws if the request may have read partly restored tables, even though the restore may have
   * finished by now. The outcome of a proposal stands.
   */
  void requireNoRestoreSinceStart() {
    if (!attempts.mayHaveTakenEffect()
        && lastRestore.filter(id -> id != RestoreTable.lastCommitted(state())).isPresent()) {
      throw RestoreTable.replacing();
    }
  }

  private boolean isLocal() {
    return operation.is(Trait.LOCAL) || environment.replica().isEmpty();
  }

  private void requireRouted(State state) {
    if (route.isPresent() && !route.get().isCurrentIn(state)) {
      throw AccessError.MOUNT_CHANGED.fault("The mount was added, removed or upgraded.");
    }
  }

  /**
   * Proposes under the request's id.
   *
   * @param round how many of the request's commands were refused for a conflict. Each round has its
   *     own id, because the cluster remembers refusals too
   */
  CompletableFuture<Result> propose(Command command, int round) {
    // A revocation is exempt from the disk reserve, so a client's retry must not reach the log.
    Optional<Result> earlier =
        operation.is(Trait.BARRIER_FIRST) && usesClientKey()
            ? earlierResult(round)
            : Optional.empty();
    if (earlier.isPresent()) {
      return completedFuture(earlier.get());
    }
    RequestId id = requestId(round);
    return submit(new Proposal(id, command, authorization.guard()))
        .thenApply(result -> attempts.observe(id, result));
  }

  /** The result of an earlier attempt at this request. Only meaningful after a barrier. */
  Optional<Result> earlierResult(int round) {
    RequestId id = requestId(round);
    return StateMachine.earlierResult(state(), id).map(result -> attempts.observe(id, result));
  }

  /** Scopes a key to the principal, operation and resources, so reuse elsewhere is not a retry. */
  private RequestId requestId(int round) {
    String resources = String.join("\n", operation.resources());
    String scope = authorization.principal().name() + "\n" + operation.name() + "\n" + resources;
    RequestId id =
        RequestId.of(scope, usesClientKey() ? attempts.idempotencyKey() : attempts.generatedKey());
    return new RequestId(id.seenRevision(), id.high(), id.low() + round);
  }

  private boolean usesClientKey() {
    return request.idempotencyKey().isPresent() && !operation.is(Trait.IGNORES_IDEMPOTENCY_KEY);
  }

  CompletableFuture<Result> submit(Proposal proposal) {
    // The state machine refuses an id from before a restore, but this one may be from after it.
    requireNoRestoreSinceStart();
    return inTurn(
        queues.proposals(),
        Queues.weight(request, proposal),
        () -> environment.replica().orElseThrow().consensus().propose(proposal));
  }

  /** Passes a read barrier. Completes with false if there is no quorum. */
  CompletableFuture<Boolean> catchUp() {
    return resume(
            environment
                .replica()
                .map(it -> it.consensus().log().readBarrier())
                .orElse(completedFuture(false)))
        .thenApply(
            isCurrent -> {
              attempts.observeBarrier(isCurrent);
              return isCurrent;
            });
  }

  CompletableFuture<Void> auditIntent() {
    return resume(audit.start(operation));
  }

  CompletableFuture<Void> audit(String outcome) {
    return resume(audit.append(operation, outcome));
  }

  RequestAudit audit() {
    return audit;
  }

  Environment environment() {
    return environment;
  }

  Request request() {
    return request;
  }

  Authorization authorization() {
    return authorization;
  }

  Attempts attempts() {
    return attempts;
  }
}
