// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.pawl.core.internal.node.member.RunningMember;
import io.pawl.core.internal.node.membership.Membership;
import io.pawl.core.internal.node.monitor.NodeObserver;
import io.pawl.core.internal.node.monitor.NodeObserver.Observation;
import io.pawl.core.internal.node.peers.Frontend;
import io.pawl.core.internal.node.peers.InProcessTransport;
import io.pawl.core.internal.node.peers.OperatorRequests;
import io.pawl.core.internal.node.recovery.ClusterRecovery;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.routes.RouteContext;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.supervisor.Supervisor;
import io.pawl.core.internal.replica.call.ApplicationExecutors;
import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.call.EventLoop;
import io.pawl.core.internal.replica.call.Watches;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DatabaseId;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.SystemScheduler;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.time.Duration;
import java.util.function.Consumer;

/// Starts a node: it creates the parts, starts them in order, and returns the [RunningNode]. The
/// [package][io.pawl.core.internal.node] lists the files that a start passes through.
///
/// A member normally *serves* as soon as its log runs, even without a leader. It then reaches three
/// more conditions in the background:
///
/// ```
/// Condition       Decided by   The member...                      Until then...
/// serving         Supervisor   has started, and has not failed    the node refuses requests
/// admits writes   Admission    has asked its peers whether they   writes wait, if it leads
///                              have recovered without it
/// confirmed       Lifecycle    knows that the cluster lists it    its predecessor is kept
/// ready           Readiness    has caught up with a quorum, and   the health check fails
///                              is confirmed if it has joined
/// ```
public final class NodeStartup {
  private static final Duration STANDALONE_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration DIRECTORY_CHECK_INTERVAL = Duration.ofMillis(100);

  /// Keeps a burst of functions that block from using up the threads of the process.
  private static final int MAX_FUNCTION_THREADS = 512;

  /// Allows one thread per call. A callback may wait for another call, whose result needs a thread
  /// of the same pool, so a smaller pool could deadlock.
  private static final int MAX_CALLBACK_THREADS = 2 * Calls.MAX_CALLS;

  private final NodeResources resources;
  private final Supervisor supervisor;
  private final Calls calls;
  private final ClusterRecovery recovery;
  private final Membership membership;

  /// What a shutdown or a failed start closes, in reverse order. Adding to it starts nothing.
  private final ResourceStack toClose;

  /// Starts a node, which resumes as a member or looks for a cluster to join. It never creates a
  /// database. A standalone node is ready when this method returns. A node with peers becomes ready
  /// in the background, once its member has caught up with a quorum.
  ///
  /// @param onHalt receives the reason if the node cannot continue. The node then closes itself
  /// @throws Fault if it cannot start. Everything that it has opened is closed
  public static RunningNode start(NodeSettings settings, Consumer<Fault> onHalt) {
    RunningNode node = startParts(settings, /* mayJoin= */ !settings.isStandalone(), onHalt);
    if (settings.isStandalone()) {
      awaitStandalone(node);
    }
    return node;
  }

  /// The steps of a start, none of which waits for a peer.
  ///
  /// @param mayJoin whether the data directory may be empty
  private static RunningNode startParts(
      NodeSettings settings, boolean mayJoin, Consumer<Fault> onHalt) {
    return ResourceStack.ownedBy(toClose -> {
      NodeResources resources = NodeResources.open(settings, mayJoin, toClose);
      NodeStartup startup = new NodeStartup(resources, toClose);
      startup.startMember();
      startup.startListening();
      startup.startPolling();
      return startup.finish(onHalt);
    });
  }

  /// Creates the supervisor, which runs this node's members, and the parts that use them. None of
  /// them runs yet.
  private NodeStartup(NodeResources resources, ResourceStack toClose) {
    this.resources = resources;
    this.toClose = toClose;
    this.supervisor =
        new Supervisor(resources, resources.threads().prestartedThread(ThreadRole.LIFECYCLE));
    toClose.add(supervisor);
    this.calls = newCalls(resources, supervisor);
    this.recovery = new ClusterRecovery(resources, supervisor);
    this.membership = new Membership(resources, supervisor);
  }

  /// Calls get their own threads, so that they cannot hold up the node's work.
  private static Calls newCalls(NodeResources resources, Supervisor supervisor) {
    ThreadOwner threads = resources.threads();
    return new Calls(
        () -> supervisor.requireServing().replica(),
        new SystemScheduler(resources.settings().wallClock(), threads, ThreadRole.CALL),
        resources.entropy(),
        new ApplicationExecutors(
            threads.elasticPool(ThreadRole.FUNCTION, MAX_FUNCTION_THREADS),
            threads.elasticPool(ThreadRole.CALLBACK, MAX_CALLBACK_THREADS),
            threads.elasticPool(ThreadRole.WATCH, Watches.MAX_WATCHES),
            EventLoop.BLOCKING));
  }

  /// Starts the member and its Raft log, if the directory holds a member. The steps are in
  /// `MemberStartup`.
  private void startMember() {
    supervisor.startStoredMember();

    // At a shutdown, the calls and the backups must end before the member that they use.
    resources.backups().ifPresent(backups -> toClose.add(backups::abandon));
    toClose.add(() -> calls.abort(supervisor.stopReason()));
  }

  /// Serves the requests of members and operators. A standalone node gets only its own.
  private void startListening() {
    if (resources.transport() instanceof InProcessTransport loopback) {
      loopback.listen(this::routeContext);
    } else {
      OperatorRequests operators =
          new OperatorRequests(calls, recovery, () -> supervisor.requireServing().spool());
      AutoCloseable listener =
          new Frontend(resources.settings(), this::routeContext, operators)
              .listen(resources.credentials(), resources.threads());
      toClose.add(listener);
    }
  }

  private RouteContext routeContext() {
    return new RouteContext(supervisor, recovery, supervisor.serving().map(RunningMember::replica));
  }

  /// Polls the directory, the peers and the node's health. [Membership] joins a cluster if there is
  /// no member yet. It is also what gets a member to admit writes and to be confirmed.
  private void startPolling() {
    AutoCloseable directoryCheck =
        resources.scheduler().repeat(supervisor::checkDirectory, DIRECTORY_CHECK_INTERVAL);
    toClose.add(directoryCheck);

    toClose.add(membership);
    membership.start(resources.threads());

    AutoCloseable observer =
        new NodeObserver(this::observe, supervisor::crash).start(resources.threads());
    toClose.add(observer);
  }

  /// Observes the serving member, or why there is none, and updates the node's warnings. May wait
  /// for a quorum or for the disk.
  private Observation observe() {
    Observation observation =
        supervisor
            .serving()
            .map(member -> member.monitor().observe())
            .orElseGet(() -> Observation.notServing(supervisor.refusal()));
    resources
        .status()
        .updateWarnings(
            observation.cluster(), membership.foreignPeerAdvice(), calls.watchFailures());
    return observation;
  }

  /// Hands the parts over to the running node. If that node cannot continue, it fails the calls,
  /// tells the application, and closes.
  private RunningNode finish(Consumer<Fault> onHalt) {
    RunningNode node = new RunningNode(resources, supervisor, calls, this::routeContext, toClose);
    supervisor.onHalt(reason -> {
      try {
        calls.abort(reason); // First, because the listener may be slow, or wait for a call.
        onHalt.accept(reason);
      } finally {
        node.close();
      }
    });
    return node;
  }

  /// Waits until a standalone node is ready, and closes it if that fails. If its member may not
  /// run, as in a copied directory, no peer can help, so the node recovers from its own data.
  private static void awaitStandalone(RunningNode node) {
    try {
      node.awaitReady(STANDALONE_TIMEOUT, node.newStartupRecovery()::recoverIfSuspended);
    } catch (RuntimeException | Error e) {
      ResourceStack.closeAfter(e, node);
      throw e;
    }
  }

  /// Runs a node only for as long as it takes to recover its cluster from its data.
  public static DatabaseId recover(NodeSettings settings, boolean force) {
    try (RunningNode node = startParts(settings, /* mayJoin= */ false, /* onHalt= */ _ -> {})) {
      return node.newStartupRecovery().recoverFromOwnData(force).database();
    }
  }
}
