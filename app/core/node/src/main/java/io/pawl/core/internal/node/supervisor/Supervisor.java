// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.supervisor;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.Damage;
import io.pawl.core.internal.node.lifecycle.Effect;
import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.ExpectedDatabase;
import io.pawl.core.internal.node.lifecycle.Interpreter;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.node.lifecycle.Suspension;
import io.pawl.core.internal.node.member.MemberStartup;
import io.pawl.core.internal.node.member.RunningMember;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.routes.Standby;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import io.pawl.ports.support.Halts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts and stops the member that runs in this node. It does so when the node starts, and again
/// for each join, repair and recovery.
///
/// Each of those begins with an [Event]. The [Lifecycle], a pure function, decides which effects
/// the event has, and this class [performs][#perform] them. Both happen on the *lifecycle thread*,
/// one event at a time. Queries only read the latest state, so they do not wait for that thread.
///
/// The supervisor also records why the node has *halted*, if it cannot continue, and tells the
/// [listener][#onHalt] that closes it.
public final class Supervisor implements Standby, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  private final NodeResources resources;
  private final DataDirectory directory;
  private final RecoveryEffects recovery;
  private final Executor lifecycleThread;
  private final Interpreter interpreter;
  private final CompletableFuture<Fault> halted = new CompletableFuture<>();

  /// What the [#onHalt] listener waits for. It is a copy of [#halted], so that [#close] can cancel
  /// it, and end the listener's thread, without recording a halt.
  private final CompletableFuture<Fault> haltNotice = halted.copy();

  private volatile Optional<RunningMember> runningMember = Optional.empty();
  private volatile boolean isClosed;

  public Supervisor(NodeResources resources, Executor lifecycleThread) {
    this.resources = resources;
    this.directory = resources.directory();
    this.recovery = new RecoveryEffects(resources);
    this.lifecycleThread = lifecycleThread;
    NodeSettings settings = resources.settings();
    Lifecycle.Settings lifecycleSettings =
        new Lifecycle.Settings(
            settings.raft().advertised().toString(),
            new ExpectedDatabase(settings.database()),
            !settings.otherNodes().isEmpty(),
            settings.limits().probation());
    this.interpreter = new Interpreter(Lifecycle.of(lifecycleSettings));
  }

  /// Starts the member that the manifest names, if there is one, and waits for that.
  ///
  /// For an intact member, the only effect is [Effect.Start], after which the member is [#serving].
  /// The lifecycle repairs a member whose start finds damage. This method returns with no member
  /// running if the member is suspended, as a copy is, or if the KEK is unavailable. In the latter
  /// case, the state is [NodeState.AwaitingKek], and `Membership` retries the start.
  ///
  /// @throws Fault if the node cannot continue
  public void startStoredMemberOnLifecycleThread() {
    Optional<MemberIdentity> stored = directory.manifest().member();
    if (stored.isPresent()) {
      handleOnLifecycleThread(new Event.DirectoryOpened(stored.get(), directory.isCopy()));
    }
  }

  /// Handles an event, waits for all of its effects, and returns the lifecycle after them.
  ///
  /// @throws Fault if the lifecycle refuses the event, or has halted
  @CanIgnoreReturnValue
  public Lifecycle handleOnLifecycleThread(Event event) {
    return await(
        onLifecycleThread(() -> {
          decideAndPerform(event);
          interpreter.throwIfRefused();
          return lifecycle();
        }));
  }

  /// Handles an observation, unless the lifecycle has moved on since it was made.
  @SuppressWarnings("ReferenceEquality") // An equal state may belong to a later run of the member.
  public void report(Lifecycle observed, Event event) {
    await(onLifecycleThread(() -> lifecycle() == observed ? decideAndPerform(event) : observed));
  }

  @CanIgnoreReturnValue
  private Lifecycle decideAndPerform(Event event) {
    try {
      interpreter.accept(event);
      while (!interpreter.isIdle()) {
        interpreter.step(this::perform);
      }
    } catch (RuntimeException | Error bug) {
      halt(Halts.faultOf(bug));
      throw bug;
    }
    if (lifecycle().state() instanceof NodeState.Halted state && !isClosed) {
      halt(state.reason());
    }
    return lifecycle();
  }

  /// Returns the effect's result, if it has one. That is the lifecycle's next event.
  private Optional<Event> perform(Effect effect) {
    switch (effect) {
      case Effect.Start(var member) -> {
        startMember(member);
        return Optional.of(new Event.Started());
      }
      case Effect.Allocate(var cluster) -> {
        return Optional.of(new Event.Prepared(allocateMember(cluster)));
      }
      case Effect.Inspect(var member) -> {
        var log = directory.logOf(member);
        return Optional.of(new Event.Inspected(log.summarize(), log.canRebuildStore()));
      }
      case Effect.Replay(var member, var request) -> {
        return Optional.of(recovery.replay(member, request.mode()));
      }
      case Effect.RequestPromise(var peer, var cluster) -> {
        return Optional.of(new Event.Promised(recovery.requestPromise(peer, cluster)));
      }
      case Effect.Stop() -> stopMember();
      case Effect.WriteManifest(var member) ->
          member.ifPresentOrElse(directory.members()::writeManifest, directory.manifest()::delete);
      case Effect.Discard(var member) -> directory.members().delete(member.id());
      case Effect.DisownAllExcept(var members) -> recovery.disownAllExcept(members);
      case Effect.CleanUp() -> {
        directory.members().deleteDisposable();
        directory.backups().deleteRecovery();
      }
      case Effect.QuarantineStore(var member) -> directory.filesOf(member).quarantineStore();
      case Effect.Log(var level, var message) -> LOG.atLevel(level).log(message);
    }
    return Optional.empty();
  }

  private void startMember(MemberIdentity identity) {
    RunningMember member = MemberStartup.start(resources, identity, this::lifecycle);
    runningMember = Optional.of(member);
    member.failure().thenApply(fault -> onLifecycleThread(() -> onFailure(member, fault)));
  }

  /// Reports a member's failure to the lifecycle, unless that member has been stopped meanwhile.
  private Lifecycle onFailure(RunningMember failed, Fault fault) {
    return runningMember().equals(Optional.of(failed))
        ? decideAndPerform(new Event.Failed(fault))
        : lifecycle();
  }

  /// Creates the log before the manifest names the member, so that a missing log means data loss.
  private MemberIdentity allocateMember(ClusterId cluster) {
    MemberIdentity member = directory.members().allocate(cluster, /* bootstrapper= */ false);
    directory.logOf(member).create();
    return member;
  }

  private void stopMember() {
    Optional<RunningMember> running = runningMember;
    runningMember = Optional.empty();
    running.ifPresent(Supervisor::closeMember);
  }

  /// Closes a member. A fault is only logged if the next start will repair it, or if the member had
  /// failed already.
  private static void closeMember(RunningMember running) {
    boolean hasFailed = running.failure().isDone();
    try {
      running.close();
    } catch (Fault fault) {
      if (Damage.isDamage(fault)) {
        LOG.warn("Found damage while stopping, which the next start repairs. {}", fault.detail());
      } else if (hasFailed) {
        LOG.warn("The failed member did not stop cleanly.", fault);
      } else {
        throw fault;
      }
    }
  }

  /// Calls a listener at most once, if the node halts. The listener may close this object.
  public void onHalt(Consumer<Fault> listener) {
    Halts.listen(resources.threads(), haltNotice, listener);
  }

  /// Halts the node, because one of its threads has failed in a way that nothing handles.
  public void crash(Throwable failure) {
    if (!isClosed) {
      halt(Halts.faultOf(failure));
    }
  }

  /// Halts the node if its data directory has been replaced. Must be called periodically.
  public void checkDirectory() {
    directory.faultIfReplaced().ifPresent(this::crash);
  }

  /// Records the first reason to halt. If the data directory has been replaced, records that
  /// instead, because it makes other operations fail too.
  private void halt(Fault reason) {
    halted.complete(directory.faultIfReplaced().orElse(reason));
  }

  /// Why the node cannot continue. It stays empty if the node is closed first.
  public Optional<Fault> haltCause() {
    return Optional.ofNullable(halted.getNow(null));
  }

  /// Returns why this node is stopping: the cause of its halt, or a normal shutdown.
  public Fault stopReason() {
    return haltCause().orElseGet(Supervisor::shuttingDown);
  }

  /// Throws if the node has halted or has been closed.
  public void requireRunning() {
    if (isClosed || halted.isDone()) {
      throw stopReason();
    }
  }

  public Lifecycle lifecycle() {
    return interpreter.lifecycle();
  }

  /// The member that has started and has not been stopped. Any thread may call this.
  public Optional<RunningMember> runningMember() {
    return runningMember;
  }

  /// Checks for a quorum with a read barrier. Knowing a leader is not enough, because members
  /// briefly remember a leader that has died.
  public boolean hasQuorum() {
    return runningMember().filter(it -> it.log().readBarrier().join()).isPresent();
  }

  @Override
  public boolean isMoving() {
    return lifecycle().isMoving();
  }

  @Override
  public Fault refusal() {
    if (isClosed) {
      return shuttingDown();
    }
    return lifecycle().refusal();
  }

  /// The member that may serve requests. One that has failed may not, even before it has stopped.
  public Optional<RunningMember> serving() {
    return lifecycle().isServing()
        ? runningMember().filter(it -> !it.failure().isDone())
        : Optional.empty();
  }

  /// Returns the member that is [#serving], or throws why there is none.
  public RunningMember requireServing() {
    return serving().orElseThrow(this::refusal);
  }

  @Override
  public Optional<MemberStatus> suspendedStatus() {
    return lifecycle().state().suspended().map(resources.status()::ofSuspended);
  }

  /// Asks the members, and also the configured peers in case members have moved.
  @Override
  public CompletableFuture<List<Report>> surveyWhileSuspended() {
    Suspension member = lifecycle().state().suspended().orElseThrow(this::refusal);
    MemberStatus self = resources.status().ofSuspended(member);
    List<RaftMember> known = member.log().members();
    return resources
        .peers()
        .statuses(resources.settings().addressesOf(known))
        .thenApply(responses -> Survey.of(self, known, responses).requireNotRecovered().reports());
  }

  private <T> Future<T> onLifecycleThread(Supplier<T> task) {
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            if (isClosed) {
              throw shuttingDown();
            }
            return task.get();
          },
          lifecycleThread);
    } catch (RejectedExecutionException _) {
      return CompletableFuture.failedFuture(shuttingDown());
    }
  }

  @CanIgnoreReturnValue
  private static <T> T await(Future<T> result) {
    try {
      return requireNonNull(Uninterruptibles.getUninterruptibly(result));
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(requireNonNull(e.getCause()));
      throw new AssertionError(e);
    }
  }

  private static Fault shuttingDown() {
    return ClusterError.MEMBER_SUSPENDED.fault("This member is shutting down.");
  }

  /// Waits for the current event, and then stops the running member.
  @Override
  public void close() {
    isClosed = true;
    haltNotice.cancel(false);
    // await() rejects the null result of runAsync.
    await(CompletableFuture.runAsync(this::stopMember, lifecycleThread).thenApply(_ -> true));
  }
}
