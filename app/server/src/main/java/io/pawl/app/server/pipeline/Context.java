// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.pipeline;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.api.error.AccessError;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.api.error.RequestError;
import io.pawl.app.replica.Threads;
import io.pawl.app.server.pipeline.OperationSpec.Trait;
import io.pawl.app.server.ports.AuditRecord;
import io.pawl.app.server.state.access.Premise;
import io.pawl.app.server.state.mount.Mount;
import io.pawl.app.server.state.mount.MountTable;
import io.pawl.app.server.state.policy.Identity;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.app.server.state.policy.Principal;
import io.pawl.app.server.state.succession.SuccessionSlice;
import io.pawl.app.server.state.succession.Successor;
import io.pawl.app.server.state.token.Token;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.ports.ReplicatedLog;
import io.pawl.ports.error.LogError;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One operation in progress, and its only access to the replicated state. The futures complete on a
 * thread that serves requests, never on one of the log. Not thread-safe: the steps of an operation
 * run one after another.
 */
public final class Context implements Threads {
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

  Context(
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
    audit.reset();
  }

  OperationSpec operation() {
    return operation;
  }

  public Principal principal() {
    return authorization.principal();
  }

  /** The token that the request was authenticated with. */
  public Optional<Token> token() {
    return authorization.token();
  }

  /** The name and the policies of a client. Empty for other principals. */
  public Optional<Identity> identity() {
    return authorization.identity();
  }

  /** The identity that this member gives to a client certificate. */
  public Identity identityOfCertificate(String name) {
    return environment.authenticator().identityOf(name);
  }

  /**
   * Whether the principal also has this permission, by the rules of the last authorization. This is
   * for operations whose permissions depend on what they find, such as listings.
   */
  public boolean permits(Permission permission) {
    return authorization.permits(permission);
  }

  /** Denies the request unless it is {@linkplain #permits permitted}. */
  public void require(Permission permission) {
    authorization.requireAlso(permission);
  }

  /** Where the request comes from, whatever credentials it has. */
  public Account origin() {
    return Account.anonymous(request.caller().address());
  }

  /**
   * Continues a {@linkplain Operation#login login} whose credential has been verified, and audits
   * its intent. Fails if the principal is suspended.
   */
  public CompletableFuture<Void> loggedIn(Identity identity) {
    authorization.logIn(identity, unguardedState());
    return resume(audit.start(operation));
  }

  /**
   * This member's time, in Unix milliseconds. It can be trusted once the request is authorized,
   * unless the operation works without a quorum.
   */
  public long now() {
    return environment.clock().millis();
  }

  /**
   * What this member has applied. After a barrier, it includes every acknowledged write.
   *
   * <p>A proposal takes effect only if the policies, mounts, roles and login configurations that
   * were looked up here since the last authorization are unchanged.
   */
  public State state() {
    State state = unguardedState();
    return operation.hasEffects() ? Premise.recording(state, authorization::relyOn) : state;
  }

  /**
   * Like {@link #state}, for lookups that the proposal does not depend on. A deletion checks here
   * whether there is anything to delete, so that nobody can prevent it by rewriting its target.
   */
  public State unguardedState() {
    return environment.state();
  }

  /**
   * The request's mount, with its current settings. If it has been removed meanwhile, the request
   * is routed again before it has any effect.
   */
  public Mount withSettings(Mount routed) {
    return MountTable.get(state(), routed.path())
        .filter(it -> it.id() == routed.id())
        .orElse(routed);
  }

  /** Whether a refusal would be final. Otherwise, the pipeline passes a barrier and retries. */
  public boolean isCurrent() {
    return attempts.isConfirmed();
  }

  /** Whether to stop retrying, because the deadline has passed or the client has disconnected. */
  public boolean isOverdue() {
    return request.lease().isAbandoned() || environment.scheduler().nanos() - deadline >= 0;
  }

  /**
   * Charges the request for memory that it is about to use, until its response has been written.
   *
   * @throws Fault {@code OVERLOADED}
   */
  public void reserve(long bytes) {
    request.lease().reserve(bytes);
  }

  /** Records in the audit log which version of a value was read or written. */
  public void accessed(long valueVersion) {
    audit.accessed(valueVersion);
  }

  /** Records in the audit log who is logging in, since all users of a role share its principal. */
  public void identified(String user) {
    audit.identified(user);
  }

  @Override
  public <T> CompletableFuture<T> blocking(Supplier<T> task) {
    return inTurn(queues.blocking(), 1, () -> environment.scheduler().blocking(task));
  }

  /** The turn ends on the request's thread, so results cannot pile up in front of that thread. */
  private <T> CompletableFuture<T> inTurn(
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

  /** Cancels the future if the client disconnects. Only the latest one is remembered. */
  public void cancelOnDisconnect(CompletableFuture<?> awaited) {
    request.lease().cancelOnAbandon(awaited);
  }

  /** Throws {@code CLIENT_DISCONNECTED} if nobody is waiting for the response. */
  public void requireClient() {
    if (request.lease().isAbandoned()) {
      throw new Fault(RequestError.CLIENT_DISCONNECTED, "The connection has been closed.");
    }
  }

  public CompletableFuture<Void> after(Duration delay) {
    return resume(environment.scheduler().after(delay));
  }

  @Override
  public <T> CompletableFuture<T> resume(CompletableFuture<T> future) {
    return future.isDone()
        ? future
        : future.whenCompleteAsync((value, failure) -> {}, request.executor());
  }

  /**
   * Waits until this member has applied every acknowledged write, then authorizes the request
   * again. Fails with {@code NO_LEADER} if that takes too long.
   */
  public CompletableFuture<Void> barrier() {
    if (environment.log().isEmpty()) {
      throw new Fault(ClusterError.NOT_INITIALIZED, "This node cannot verify tokens yet.");
    }
    return catchUp()
        .thenAccept(
            isCurrent -> {
              if (!isCurrent) {
                throw new Fault(LogError.NO_LEADER, "This member cannot catch up with a quorum.");
              }
              authorize();
            });
  }

  /**
   * Authorizes the request against what this member has applied by now.
   *
   * @throws Fault if it is denied
   */
  public void authorize() {
    authorize(unguardedState());
  }

  /** Authorizes the request against a state that this node does not serve. */
  public void authorize(State state) {
    requireServing(state);
    requireRouted(state);
    authorization.check(operation, state, now());
    // The state keeps advancing, and the guard must not be newer than the mounts that it protects.
    requireRouted(state);
    route.ifPresent(mounts -> mounts.premises().forEach(authorization::relyOn));
  }

  /** Monitoring must keep working, and a node without a log has nothing that expires. */
  private void requireServing(State state) {
    if (!operation.is(Trait.LOCAL) && environment.log().isPresent()) {
      Optional<Fault> problem =
          environment
              .clock()
              .problem()
              .or(() -> SuccessionSlice.successor(state).map(Successor::refusal));
      if (problem.isPresent()) {
        throw problem.get();
      }
    }
  }

  private void requireRouted(State state) {
    if (route.isPresent() && !route.get().isCurrentIn(state)) {
      throw new Fault(AccessError.MOUNT_CHANGED, "The mount was added, removed or upgraded.");
    }
  }

  /** Tells the pipeline that a stream has ended, long after its operation returned. */
  public void streamEnded() {
    authorization.denial().ifPresent(denial -> audit(denial.sentinel().name()));
  }

  /** Proposes a command. However often the request is retried, it takes effect at most once. */
  public CompletableFuture<Result> propose(Command command) {
    return propose(command, 0);
  }

  /**
   * Proposes one of a series of alternatives, each after the previous one was refused. Every
   * alternative has its own id, because the cluster remembers refusals too.
   */
  public CompletableFuture<Result> propose(Command command, int alternative) {
    // A revocation is exempt from the disk reserve, so a client must not be able to repeat one.
    return settledResult(alternative)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> propose(idOfAlternative(alternative), command));
  }

  /** The result that the client's idempotency key already implies, whatever would be proposed. */
  public Optional<Result> settledResult(int alternative) {
    return operation.is(Trait.BARRIER_FIRST) && request.idempotencyKey().isPresent()
        ? earlierResult(idOfAlternative(alternative))
        : Optional.empty();
  }

  /** Proposes a command whose response cannot be replayed, ignoring the client's key. */
  public CompletableFuture<Result> proposeFresh(Command command) {
    return propose(requestId(attempts.generatedKey()), command);
  }

  /**
   * Audits and commits a command that the operation depends on, and waits until this member has
   * applied it. Every attempt at the request may commit it again, so it must be idempotent.
   */
  public CompletableFuture<Result.Done> commitPrerequisite(Command command) {
    checkState(operation.is(Trait.MAY_WRITE), "%s may not propose.", operation.name());
    Proposal proposal =
        new Proposal(
            environment.entropy().requestId(state().revision()), command, authorization.guard());
    return audit(AuditRecord.STARTED)
        .thenCompose(audited -> submit(proposal))
        .thenApply(Result::orThrow)
        .thenCompose(done -> barrier().thenApply(applied -> done));
  }

  /** The result of an earlier attempt at this request. Only meaningful after a barrier. */
  public Optional<Result> earlierResult() {
    return earlierResult(idOfAlternative(0));
  }

  private RequestId idOfAlternative(int alternative) {
    RequestId id = requestId(attempts.idempotencyKey());
    return new RequestId(id.seenRevision(), id.high(), id.low() + alternative);
  }

  private Optional<Result> earlierResult(RequestId id) {
    return StateMachine.earlierResult(state(), id).map(result -> attempts.observe(id, result));
  }

  /**
   * Waits for a step of a change that is not a proposal, such as removing a member. If it fails for
   * lack of a leader or is still under way, the change may yet take effect.
   */
  public <T> CompletableFuture<T> stepOutsideLog(CompletableFuture<T> step) {
    return resume(step).whenComplete((value, thrown) -> attempts.observeStep(thrown));
  }

  private CompletableFuture<Result> propose(RequestId id, Command command) {
    checkState(operation.writes(), "%s may not propose.", operation.name());
    Proposal proposal = new Proposal(id, command, authorization.guard());
    return submit(proposal).thenApply(result -> attempts.observe(id, result));
  }

  CompletableFuture<Result> submit(Proposal proposal) {
    return inTurn(
        queues.proposals(), Queues.weight(request, proposal), () -> environment.propose(proposal));
  }

  /** The same key on another operation or resource is a different request, not a retry. */
  private RequestId requestId(String key) {
    String resources = String.join("\n", operation.resources());
    return RequestId.of(principal().name() + "\n" + operation.name() + "\n" + resources, key);
  }

  /** Passes a read barrier. Completes with false if there is no quorum. */
  CompletableFuture<Boolean> catchUp() {
    return resume(environment.log().map(ReplicatedLog::readBarrier).orElse(completedFuture(false)))
        .thenApply(
            isCurrent -> {
              attempts.observeBarrier(isCurrent);
              return isCurrent;
            });
  }

  CompletableFuture<Void> auditIntent() {
    return operation.is(Trait.LOGIN) ? completedFuture(null) : resume(audit.start(operation));
  }

  CompletableFuture<Void> audit(String outcome) {
    return resume(audit.append(operation, outcome));
  }

  Authorization authorization() {
    return authorization;
  }

  Attempts attempts() {
    return attempts;
  }
}
