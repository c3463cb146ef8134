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
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Starts a node: it creates the parts, starts them in order, and returns the [RunningNode]. The
/// [package][io.pawl.core.internal.node] lists the classes and the threads of a start.
///
/// A member normally *serves* as soon as its log runs, even without a leader. It then reaches three
/// more conditions in the background, in any order. A ready leader may still hold writes back:
///
/// ```
/// Condition       Decided by   The member...                      Until then...
/// serving         Supervisor   has started, and has not failed    the node refuses requests
/// admits writes   Admission    has asked its peers whether they   writes wait, if it leads
///                              have recovered without it
/// confirmed       Lifecycle    knows that the cluster lists it    any replaced member is kept
/// ready           Readiness    has caught up with a quorum, and   the health check fails
///                              is confirmed if it has joined
/// ```
public final class NodeStartup {
  private static final Duration STANDALONE_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration DIRECTORY_CHECK_INTERVAL = Duration.ofMillis(100);

  /// Keeps a burst of the application's functions that block from using up the threads of the
  /// process.
  private static final int MAX_FUNCTION_THREADS = 512;

  /// Allows one thread per call. A callback may wait for another call, whose result needs a thread
  /// of the same pool, so a smaller pool could deadlock.
  private static final int MAX_CALLBACK_THREADS = 2 * Calls.MAX_CALLS;

  private NodeStartup() {}

  /// Starts a node, which resumes as a member or looks for a cluster to join. It never creates a
  /// database. A standalone node is ready when this method returns. A node with peers becomes ready
  /// in the background, once its member has caught up with a quorum.
  ///
  /// @param onHalt receives the reason if the node cannot continue. The node then closes itself
  /// @throws Fault if it cannot start. Everything that it has opened is closed
  public static RunningNode start(NodeSettings settings, Consumer<Fault> onHalt) {
    boolean mayJoin = !settings.isStandalone();
    RunningNode node =
        ResourceStack.ownedBy(toClose -> assemble(settings, mayJoin, onHalt, toClose));
    if (settings.isStandalone()) {
      awaitStandalone(node);
    }
    return node;
  }

  /// Runs a node only for as long as it takes to recover its cluster from its data.
  public static DatabaseId recover(NodeSettings settings, boolean force) {
    try (RunningNode node =
        ResourceStack.ownedBy(
            toClose -> assemble(settings, /* mayJoin= */ false, /* onHalt= */ _ -> {}, toClose))) {
      return node.newStartupRecovery().recoverFromOwnData(force).database();
    }
  }

  /// The steps of a start, none of which waits for a peer.
  ///
  /// @param mayJoin whether the data directory may be empty
  /// @param toClose what a shutdown or a failed start closes, in reverse order
  private static RunningNode assemble(
      NodeSettings settings, boolean mayJoin, Consumer<Fault> onHalt, ResourceStack toClose) {
    // 1. Open the KEK, lock the data directory, and create the client for requests to members.
    NodeResources resources = NodeResources.open(settings, mayJoin, toClose);
    ThreadOwner threads = resources.threads();

    // 2. Create the supervisor with its thread, and the parts that use it. None of them runs yet.
    Executor lifecycleThread = threads.prestartedThread(ThreadRole.LIFECYCLE);
    Supervisor supervisor = toClose.add(new Supervisor(resources, lifecycleThread));
    Calls calls = newCalls(resources, supervisor);
    ClusterRecovery recovery = new ClusterRecovery(resources, supervisor);
    Membership membership = new Membership(resources, supervisor);

    // 3. Start the member, if there is one that can run. Its steps are in MemberStartup.
    supervisor.startStoredMemberOnLifecycleThread();
    // At a shutdown, the calls and the backups must end before the member that they use.
    resources.backups().ifPresent(backups -> toClose.add(backups::abandon));
    toClose.add(() -> calls.abort(supervisor.stopReason()));

    // 4. Serve the requests of members and operators. A standalone node opens no port, and
    // receives only the requests that it sends to itself.
    Supplier<RouteContext> routeContext = () -> routeContext(supervisor, recovery);
    if (resources.transport() instanceof InProcessTransport loopback) {
      loopback.listen(routeContext);
    } else {
      OperatorRequests operators =
          new OperatorRequests(calls, recovery, () -> supervisor.requireServing().spool());
      Frontend frontend = new Frontend(settings, routeContext, operators);
      toClose.add(frontend.listen(resources.credentials(), threads));
    }

    // 5. Poll the directory, the peers and the node's health, each on another thread.
    toClose.add(resources.scheduler().repeat(supervisor::checkDirectory, DIRECTORY_CHECK_INTERVAL));
    toClose.add(membership).start(threads);
    Supplier<Observation> observe = () -> observe(resources, supervisor, membership, calls);
    toClose.add(new NodeObserver(observe, supervisor::crash).start(threads));

    // 6. If the node ever cannot continue, fail the calls, tell the application, and close.
    RunningNode node = new RunningNode(resources, supervisor, calls, routeContext, toClose);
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

  private static RouteContext routeContext(Supervisor supervisor, ClusterRecovery recovery) {
    return new RouteContext(supervisor, recovery, supervisor.serving().map(RunningMember::replica));
  }

  /// Observes the serving member, or why there is none, and updates the node's warnings. May wait
  /// for a quorum or for the disk.
  private static Observation observe(
      NodeResources resources, Supervisor supervisor, Membership membership, Calls calls) {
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
}
