// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.core.internal.replica.clock.ClockReading;
import io.pawl.core.internal.replica.jobs.Proposer;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.state.access.Premise;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.token.Token;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What the body of every operation may use, and its only access to the replicated state. Each kind
 * of {@link Operation} receives a subclass with what only that kind may do.
 *
 * <p>The futures complete on a thread that serves requests, never on a Raft thread. Not
 * thread-safe: the steps of an operation run one after another.
 */
public abstract class Context implements Threads {
  final Execution execution;

  Context(Execution execution) {
    this.execution = execution;
  }

  /**
   * What this member has applied. After a barrier, it includes every acknowledged write.
   *
   * <p>A proposal takes effect only if the policies, mounts, roles and login configurations that
   * were looked up here since the last authorization are unchanged.
   */
  public State state() {
    State state = unguardedState();
    return execution.operation().hasEffects()
        ? Premise.recording(state, execution.authorization()::relyOn)
        : state;
  }

  /**
   * Like {@link #state}, for lookups that the proposal does not depend on. A deletion checks here
   * whether there is anything to delete, so that nobody can prevent it by rewriting its target.
   */
  public State unguardedState() {
    return execution.state();
  }

  /**
   * Looks up the request's mount with its current settings. If it has been removed meanwhile, the
   * request is routed again before it has any effect.
   */
  public Mount lookUpMount(Mount routed) {
    return MountTable.get(state(), routed.path(), routed.id()).orElse(routed);
  }

  /**
   * The time, in Unix milliseconds. It may be wrong in an operation that works without a quorum.
   *
   * @throws Fault if this member does not trust its clock
   */
  public long now() {
    ClockReading time = time();
    time.requireTrusted();
    return time.estimate();
  }

  /** What this member knows about the time, which may suffice to tell what has expired. */
  public ClockReading time() {
    return execution.time();
  }

  /**
   * Charges the request for memory that it is about to use, until its response has been written.
   *
   * @throws Fault {@code OVERLOADED}
   */
  public void reserve(long bytes) {
    execution.request().lease().reserve(bytes);
  }

  /** Records in the audit log which version of a value was read or written. */
  public void accessed(long valueVersion) {
    execution.audit().accessed(valueVersion);
  }

  @Override
  public <T> CompletableFuture<T> blocking(Supplier<T> task) {
    return execution.blocking(task);
  }

  @Override
  public <T> CompletableFuture<T> resume(CompletableFuture<T> future) {
    return execution.resume(future);
  }

  /** What every authorized operation may do. A read gets only this, and subclasses add to it. */
  public static class Read extends Context {
    Read(Execution execution) {
      super(execution);
    }

    public Principal principal() {
      return execution.authorization().principal();
    }

    /** The token that the request was authenticated with. */
    public Optional<Token> token() {
      return execution.authorization().token();
    }

    /** The name and the policies of a client. Empty for other principals. */
    public Optional<Identity> identity() {
      return execution.authorization().identity();
    }

    /**
     * The creators of a new credential: the caller, a person's role, and those of its token, so
     * that revoking that token hides nothing from a denial.
     */
    public List<String> creators() {
      Set<String> creators =
          new TreeSet<>(identity().map(Identity::principals).orElse(List.of(principal().name())));
      token().ifPresent(own -> creators.addAll(own.spec().creators()));
      return List.copyOf(creators);
    }

    /** The names of the client certificates that this member takes for operators'. */
    public Set<String> operatorCertificates() {
      return execution.environment().authenticator().operators();
    }

    /**
     * Whether the principal also has this permission, by the rules of the last authorization. This
     * is for operations whose permissions depend on what they find, such as listings.
     */
    public boolean permits(Permission permission) {
      return execution.authorization().permits(permission);
    }

    /** Denies the request unless it is {@linkplain #permits permitted}. */
    public void require(Permission permission) {
      execution.authorization().requireAlso(permission);
    }

    /**
     * Denies a change to a login method that makes people operators, unless an operator asks.
     * Anyone else could use it to become one. The proposal's guard covers this check.
     */
    public void requireControlOf(Mount method) {
      boolean hasRoles = method.type().isLoginMethod() && !method.type().equals(MountType.TOKEN);
      if (hasRoles && !permits(Permission.OPERATOR)) {
        execution.authorization().relyOn(Premise.Mounted.of(method));
        if (Memberships.admitsOperators(state(), method.id())) {
          require(Permission.OPERATOR);
        }
      }
    }

    /** Adds to the resources in the audit log what one of them turned out to mean. */
    public void resolved(String resource) {
      execution.audit().resolved(resource);
    }

    /** Whether to stop retrying, because the deadline has passed or the client has disconnected. */
    public boolean isOverdue() {
      return execution.isOverdue();
    }
  }

  /** The context of a write whose intent has been audited. */
  public static final class Write extends Read implements Proposer {
    Write(Execution execution) {
      super(execution);
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
      return execution.propose(command, 0);
    }

    /** Like {@link #propose}, but fails if the command is refused or its outcome is unknown. */
    public CompletableFuture<Result.Done> proposeOrFail(Command command) {
      return propose(command).thenApply(Result::orThrow);
    }

    /**
     * Waits until this member has applied every acknowledged write, then authorizes the request
     * again. Fails with {@code NO_LEADER} if that takes too long.
     */
    @Override
    public CompletableFuture<Void> barrier() {
      return execution.barrier();
    }

    @Override
    public CompletableFuture<Void> changeMembers(Supplier<CompletableFuture<Void>> step) {
      return resume(step.get())
          .whenComplete((value, thrown) -> execution.attempts().observeStep(thrown));
    }
  }

  /** The context of a {@linkplain Operation#login login}, which has no principal yet. */
  public static final class Login extends Context {
    Login(Execution execution) {
      super(execution);
    }

    /** Runs a task in the caller's turn, unless the request's deadline has passed by then. */
    public <T> CompletableFuture<T> inTurn(FairQueue queue, Supplier<CompletableFuture<T>> task) {
      return execution.inTurn(
          queue,
          1,
          () -> {
            if (execution.isOverdue()) {
              throw LogError.OVERLOADED.fault("The login waited too long for its turn.");
            }
            return task.get();
          });
    }

    /** Records in the audit log whom a provider has vouched for, even if the login then fails. */
    public void identified(String principal, String displayName) {
      execution.audit().identified(principal, displayName);
    }

    /**
     * Continues as the identity that a verified credential has established, and audits the intent.
     * Only the resulting context can propose.
     *
     * @throws Fault if the principal is suspended
     */
    public CompletableFuture<Write> loggedIn(Identity identity) {
      execution.authorization().logIn(identity, unguardedState());
      return execution.auditIntent().thenApply(audited -> new Write(execution));
    }
  }

  /** The context of a {@linkplain Operation#stream stream}, which outlives its operation. */
  public static final class Stream extends Read {
    Stream(Execution execution) {
      super(execution);
    }

    /**
     * Authorizes the request against what this member has applied by now.
     *
     * @throws Fault if it is denied
     */
    public void authorize() {
      execution.authorize();
    }

    /** Cancels the future if the client disconnects. Only the latest one is remembered. */
    public void cancelOnDisconnect(CompletableFuture<?> awaited) {
      execution.request().lease().cancelOnAbandon(awaited);
    }

    /** Throws {@code CLIENT_DISCONNECTED} if nobody is waiting for the response. */
    public void requireClient() {
      execution.requireClient();
    }

    /** Call when the stream ends. If a denial ended it, this records that in the audit log. */
    public void streamEnded() {
      execution
          .authorization()
          .denial()
          .ifPresent(denial -> execution.audit(denial.sentinel().name()));
    }
  }

  /** The context of a {@linkplain Operation#withPrerequisite prerequisite}. */
  public static final class Prerequisite extends Read {
    Prerequisite(Execution execution) {
      super(execution);
    }

    /**
     * Audits and commits a command, and waits until this member has applied it. Every attempt at
     * the request may commit it again, so it must be idempotent.
     */
    public CompletableFuture<Result.Done> commit(Command command) {
      RequestId id = execution.environment().entropy().requestId(state().revision());
      Proposal proposal = new Proposal(id, command, execution.authorization().guard());
      return execution
          .audit(AuditRecord.STARTED)
          .thenCompose(audited -> execution.submit(proposal))
          .thenApply(Result::orThrow)
          .thenCompose(done -> execution.barrier().thenApply(applied -> done));
    }
  }

  /**
   * The context of a {@linkplain Operation#localWrite write that needs no quorum}. It cannot
   * propose.
   */
  public static final class Local extends Read {
    Local(Execution execution) {
      super(execution);
    }

    /** Authorizes the request against a state that this node does not serve. */
    public void authorize(State state) {
      execution.authorize(state);
    }
  }
}
