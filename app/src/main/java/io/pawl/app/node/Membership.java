// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static java.util.stream.Collectors.joining;

import io.pawl.app.api.MemberStatus;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.server.http.Router;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.error.KekError;
import io.pawl.ports.error.LogError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Keeps this node in its cluster. While no member is running, it looks for a cluster to join. After
 * that, it checks every few seconds that the member still belongs to the cluster, has lost no
 * entries, and has not diverged from the others.
 *
 * <p>This class decides what to do from the responses that {@link JoinClient} gets, and {@link
 * Supervisor} carries it out.
 */
final class Membership implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration SETTLED_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration KEK_RETRY_INTERVAL = Duration.ofSeconds(1);

  /** How many times to retry a name conflict. The other member may be shutting down. */
  private static final int MAX_NAME_ATTEMPTS = 25;

  private final NodeResources node;
  private final Consumer<Fault> halt;
  private final JoinClient client;
  private final Supervisor supervisor;
  private final Thread thread = new Thread(this::run, "pawl-membership");
  private final AtomicBoolean stopped = new AtomicBoolean();

  // Confined to the polling thread.
  private int nameAttempts;

  Membership(NodeResources node, Consumer<Fault> halt) {
    this.node = node;
    this.halt = halt;
    this.client = new JoinClient(node);
    this.supervisor = new Supervisor(node, this::halt);
    thread.setDaemon(true);
  }

  /** Returns the current routes, which change when the member starts or stops. */
  Router router() {
    return supervisor.router();
  }

  NodeObserver.Observation observe() {
    return supervisor.observe();
  }

  /** Starts the member stored in the data directory, if there is one and it may run. */
  void open() {
    supervisor.open();
  }

  /** Transfers leadership, if this member has it. */
  void transferLeadership() {
    supervisor.replica().ifPresent(RunningMember::transferLeadership);
  }

  /** Starts polling. The node must accept HTTP requests by now. */
  void start() {
    thread.start();
  }

  private void run() {
    while (!stopped.get()) {
      Optional<RunningMember> replica = supervisor.replica();
      try {
        boolean isSettled = false;
        if (replica.isPresent()) {
          isSettled = confirmMembership(replica.get());
        } else if (supervisor.retryStart()) {
          Thread.sleep(KEK_RETRY_INTERVAL.toMillis());
          continue;
        } else if (!supervisor.hasGivenUp()) {
          findCluster();
        }
        Thread.sleep((isSettled ? SETTLED_POLL_INTERVAL : POLL_INTERVAL).toMillis());
      } catch (InterruptedException e) {
        return;
      } catch (RuntimeException e) {
        // Halt, unless the replica has failed or stopped meanwhile, which can cause any exception.
        if (replica.equals(supervisor.replica())
            && replica.filter(it -> it.failure().isDone()).isEmpty()) {
          halt(e);
        }
      }
    }
  }

  private void findCluster() {
    Optional<SuspendedMember> suspended = supervisor.suspended();
    Map<String, String> failures = new ConcurrentSkipListMap<>();
    List<MemberStatus> peers = client.findPeers(suspended, failures::put);
    Optional<MemberStatus> peer;
    try {
      peer = client.chooseCluster(peers, suspended);
    } catch (Fault fault) {
      if (fault.sentinel() != KekError.KEK_UNAVAILABLE) {
        throw fault;
      }
      supervisor.setJoinProgress("Waiting for the KEK. " + fault.detail());
      return;
    }
    if (peer.isPresent()) {
      supervisor.join(peer.get(), suspended);
    } else if (suspended.isPresent()) {
      supervisor.setJoinProgress("");
      Survey.earlierRecovery(suspended.get().status(), peers)
          .ifPresent(reason -> supervisor.updateReason(suspended.get(), reason));
    } else {
      peers.stream()
          .filter(it -> it.leader().isEmpty())
          .forEach(it -> failures.put(it.member().clientAddress(), "no leader"));
      supervisor.setJoinProgress(
          node.settings().otherNodes().isEmpty()
              ? "Started without --join. To initialize a new cluster, run `pawl init`."
              : "None of the --join nodes is in a cluster with a leader. Check that --join"
                  + " lists the --http addresses of members."
                  + failures.entrySet().stream()
                      .map(failure -> " %s: %s.".formatted(failure.getKey(), failure.getValue()))
                      .collect(joining()));
    }
  }

  /**
   * Advances the join, or confirms that this node is still a member. Returns whether its membership
   * is settled, so that it can poll less often.
   */
  private boolean confirmMembership(RunningMember replica) {
    MemberIdentity self = node.directory().identity().orElseThrow();
    long acknowledged;
    try {
      acknowledged = client.requestJoin(replica, self, supervisor.suspended());
    } catch (Fault refusal) {
      onRefusal(replica, self, refusal);
      // During a membership change, the leader is waiting to hear from the others. Poll again soon.
      return self.accepted() && refusal.sentinel() != LogError.MEMBERS_CHANGING;
    }
    nameAttempts = 0;
    if (replica.log().status().last().index() < acknowledged) {
      String detail = "The log ends before acknowledged entry %s.".formatted(acknowledged);
      replica.failure().complete(ClusterError.MEMBER_LOST_DATA.fault(detail));
      return false;
    }
    supervisor.onAccepted(replica);

    replica.checkDivergence().ifPresent(replica.failure()::complete);
    return true;
  }

  /** Rethrows a refusal that no retry can overcome. */
  private void onRefusal(RunningMember replica, MemberIdentity self, Fault refusal) {
    supervisor.setJoinProgress(
        refusal.sentinel() == LogError.MEMBERS_CHANGING
            ? "Waiting for the leader to add this node."
            : String.valueOf(refusal.getMessage()));
    Sentinel reason = refusal.sentinel();
    if (reason.isAnyOf(
        LogError.MEMBER_REMOVED,
        CoreError.RELEASE_TOO_OLD,
        CoreError.SLOT_TAKEN,
        AccessError.NOT_PERMITTED)) {
      throw refusal;
    }
    if (reason == LogError.NAME_IN_USE && ++nameAttempts > MAX_NAME_ATTEMPTS) {
      throw refusal;
    }
    if (reason == LogError.STATE_MISMATCH) {
      leaveIfReplaced(replica, self);
    }
  }

  /** Leaves a cluster only for another one that is serving, because its own may still need it. */
  private void leaveIfReplaced(RunningMember replica, MemberIdentity self) {
    List<MemberStatus> others = client.findOtherClusters(replica, supervisor.suspended());
    if (!self.accepted() && !self.bootstrapper() && others.stream().anyMatch(client::isServing)) {
      // The cluster was lost before this node had joined, and was recovered under a new id.
      supervisor.abandonJoin(replica);
    }
  }

  private void halt(RuntimeException reason) {
    if (stopped.compareAndSet(false, true)) {
      halt.accept(
          reason instanceof Fault fault
              ? fault
              : new Fault(CoreError.INTERNAL_ERROR, reason.toString(), reason));
    }
  }

  @Override
  public void close() {
    stopped.set(true);
    thread.interrupt();
    supervisor.close();
  }
}
