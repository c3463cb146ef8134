// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.supervisor;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.node.creation.RecoveryReplay;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.Damage;
import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.ExpectedDatabase;
import io.pawl.core.internal.node.lifecycle.Interpreter;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.Platform;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.node.lifecycle.Suspension;
import io.pawl.core.internal.node.member.MemberAssembly;
import io.pawl.core.internal.node.member.RunningMember;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.routes.Standby;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.log.LogSummary;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Promise;
import io.pawl.ports.peers.Report;
import io.pawl.ports.support.Halts;
import io.pawl.ports.support.ThreadOwner;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Starts and stops the member that runs in this node. It does so when the node starts, and again
/// for each join, repair and recovery.
///
/// The [Lifecycle] makes those decisions, as a pure function from an event to a list of effects.
/// This class gives it one thread, and performs its effects in [LocalPlatform]. To follow an
/// ordinary start, you need not read the lifecycle. Unless the data directory is a copy, or its
/// member was being repaired or recovered, it makes only these two decisions:
///
/// ```
/// Event.DirectoryOpened  -->  LocalPlatform.start, which calls MemberAssembly.start
/// Event.Started          -->  the member is serving, so calls reach it
/// ```
///
/// Queries only read the latest state, so they do not wait for an event to be handled.
public final class Supervisor implements Standby, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  private final NodeSettings settings;
  private final DataDirectory directory;
  private final PeerClient peers;
  private final NodeStatus status;
  private final RecoveryReplay replay;
  private final MemberAssembly memberAssembly;
  private final Executor thread;
  private final LocalPlatform platform = new LocalPlatform();
  private final Interpreter interpreter;
  private final CompletableFuture<Fault> halted = new CompletableFuture<>();

  /// A copy of [#halted] that closing cancels, which ends the listener's thread.
  private final CompletableFuture<Fault> haltNotice = halted.copy();

  private volatile Optional<RunningMember> runningMember = Optional.empty();
  private volatile boolean isClosed;

  /// @param thread handles one event at a time
  public Supervisor(
      NodeSettings settings,
      DataDirectory directory,
      PeerClient peers,
      NodeStatus status,
      RecoveryReplay replay,
      MemberAssembly memberAssembly,
      Executor thread) {
    this.settings = settings;
    this.directory = directory;
    this.peers = peers;
    this.status = status;
    this.replay = replay;
    this.memberAssembly = memberAssembly;
    this.thread = thread;
    Lifecycle initial =
        Lifecycle.of(
            new Lifecycle.Settings(
                settings.listen().advertised().toString(),
                new ExpectedDatabase(settings.database()),
                !settings.otherNodes().isEmpty(),
                settings.limits().probation()));
    this.interpreter = new Interpreter(initial, platform);
  }

  /// Starts the member stored in the data directory, or suspends it if it must not run.
  ///
  /// @throws Fault if the node cannot continue
  public void startStoredMember() {
    directory
        .manifest()
        .member()
        .ifPresent(self -> request(new Event.DirectoryOpened(self, directory.isCopy())));
  }

  /// Calls back at most once, on a thread that may close this object, if the node must exit.
  public void onHalt(ThreadOwner threads, Consumer<Fault> halt) {
    Halts.listen(threads, haltNotice, halt);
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

  /// A replaced directory makes other operations fail too, and is then the real cause.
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
    return lifecycle().state().suspended().map(status::ofSuspended);
  }

  /// Asks the members, and also the configured peers in case members have moved.
  @Override
  public CompletableFuture<List<Report>> surveyWhileSuspended() {
    Suspension member = lifecycle().state().suspended().orElseThrow(this::refusal);
    MemberStatus self = status.ofSuspended(member);
    List<RaftMember> known = member.log().members();
    return peers
        .statuses(settings.addressesOf(known))
        .thenApply(responses -> Survey.of(self, known, responses).requireNotRecovered().reports());
  }

  /// Handles a request, and returns the lifecycle after it.
  ///
  /// @throws Fault if it is refused
  @CanIgnoreReturnValue
  public Lifecycle request(Event event) {
    return await(submit(() -> respondTo(event)));
  }

  private Lifecycle respondTo(Event request) {
    handle(request);
    interpreter.throwIfRefused();
    return lifecycle();
  }

  /// Handles an observation, unless the lifecycle has moved on since it was made.
  @SuppressWarnings("ReferenceEquality") // An equal state may belong to a later run of the member.
  public void report(Lifecycle observed, Event event) {
    await(submit(() -> lifecycle() == observed ? handle(event) : observed));
  }

  private <T> Future<T> submit(Supplier<T> task) {
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            if (isClosed) {
              throw shuttingDown();
            }
            return task.get();
          },
          thread);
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

  @CanIgnoreReturnValue
  private Lifecycle handle(Event event) {
    try {
      interpreter.accept(event);
      while (!interpreter.isIdle()) {
        interpreter.step();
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

  private Lifecycle onFailure(RunningMember failed, Fault fault) {
    return runningMember().equals(Optional.of(failed))
        ? handle(new Event.Failed(fault))
        : lifecycle();
  }

  /// Waits for the current event, and then stops the running member.
  @Override
  public void close() {
    isClosed = true;
    haltNotice.cancel(false);
    await(CompletableFuture.runAsync(platform::stop, thread).thenApply(_ -> true));
  }

  /// Performs the lifecycle's effects on the data directory, the running member and the network.
  private final class LocalPlatform implements Platform {
    /// Creates the log before the member is recorded, so that a missing log always means data loss.
    @Override
    public MemberIdentity allocate(ClusterId cluster) {
      MemberIdentity member = directory.members().allocate(cluster, /* bootstrapper= */ false);
      directory.logOf(member).create();
      return member;
    }

    @Override
    public Rebuilt replay(MemberIdentity stopped, RecoveryMode mode) {
      return replay.run(stopped, mode);
    }

    @Override
    public void discard(MemberIdentity member) {
      directory.members().delete(member.id());
    }

    @Override
    public void disownAllExcept(List<MemberIdentity> members) {
      for (Path kept : directory.members().disownAllExcept(members)) {
        LOG.warn(
            "{} may have writes that were not recovered. Delete it when you no longer need them.",
            kept);
      }
    }

    @Override
    public void writeManifest(Optional<MemberIdentity> member) {
      member.ifPresentOrElse(directory.members()::adopt, directory.manifest()::delete);
    }

    @Override
    public void cleanUp() {
      directory.members().deleteDisposable();
      directory.backups().deleteRecovery();
    }

    @Override
    public void start(MemberIdentity member) {
      if (directory.logOf(member).isErased()) {
        throw LogError.LOG_DAMAGED.fault(
            "%s is missing or empty.", directory.filesOf(member).log());
      }
      RunningMember started = memberAssembly.start(member, Supervisor.this::lifecycle);
      runningMember = Optional.of(started);
      started.failure().thenApply(fault -> submit(() -> onFailure(started, fault)));
    }

    @Override
    public void stop() {
      Optional<RunningMember> running = runningMember;
      runningMember = Optional.empty();
      running.ifPresent(LocalPlatform::stop);
    }

    private static void stop(RunningMember running) {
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

    @Override
    public LogSummary summarize(MemberIdentity stopped) {
      return directory.logOf(stopped).summarize();
    }

    @Override
    public boolean canRebuildStore(MemberIdentity stopped) {
      return directory.logOf(stopped).canRebuildStore();
    }

    @Override
    public void quarantineStore(MemberIdentity stopped) {
      directory.filesOf(stopped).quarantineStore();
    }

    @Override
    public Optional<Promise> requestPromise(RaftMember peer, ClusterId cluster) {
      var request = new MemberApi.PromiseRequest(cluster.toString(), settings.name().value());
      try {
        return Optional.of(peers.requestPromise(peer, request).join())
            .filter(promise -> promise.id().equals(peer.id()));
      } catch (CompletionException e) {
        Throwable cause = Throwables.getRootCause(e);
        if (cause instanceof Fault refusal && refusal.sentinel() == ClusterError.RECOVERY_REFUSED) {
          throw ClusterError.RECOVERY_REFUSED.fault(
              e, "%s reports: %s", peer.node(), refusal.detail());
        }
        LOG.warn("{} has not promised to leave the old cluster. {}", peer.node(), cause.toString());
        return Optional.empty();
      }
    }

    @Override
    public void log(Level level, String message) {
      LOG.atLevel(level).log(message);
    }
  }
}
