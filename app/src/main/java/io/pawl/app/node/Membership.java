// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.app.client.Api;
import io.pawl.app.http.Router;
import io.pawl.app.http.v1.NativeApi;
import io.pawl.app.http.vault.VaultApi;
import io.pawl.app.node.DataDirectory.MemberIdentity;
import io.pawl.app.pipeline.Pipeline;
import io.pawl.app.service.cluster.ClusterView;
import io.pawl.app.service.cluster.InitService;
import io.pawl.app.service.keys.Keys;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Member;
import io.pawl.ports.MemberStatus;
import io.pawl.ports.ReplicatedLog;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this node's cluster membership. A node with an empty data directory joins the cluster of
 * its {@code --join} nodes, or initializes a new one at an operator's request.
 *
 * <p>After that, it checks every few seconds that it is still a member, and that its state has not
 * diverged from that of the others.
 */
final class Membership implements InitService.Initializer, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration SETTLED_POLL_INTERVAL = Duration.ofSeconds(2);

  /** How many times to retry a name conflict. The other member may be shutting down. */
  private static final int MAX_NAME_ATTEMPTS = 25;

  /** How many times to ask whether this member was removed, after Ratis has closed its log. */
  private static final int MAX_REMOVAL_CHECKS = 25;

  /** Failures that are specific to the node asked, so that another one is worth trying. */
  private static final Set<Sentinel> TRY_NEXT_NODE =
      Set.of(
          Sentinel.NO_LEADER,
          Sentinel.OUTCOME_UNKNOWN,
          Sentinel.NOT_INITIALIZED,
          Sentinel.STATE_MISMATCH);

  /** Polls before logging that the node has not joined yet. A normal join takes fewer. */
  private static final int QUIET_POLLS = 15;

  private final NodeResources node;
  private final Consumer<Fault> halt;
  private final AtomicBoolean hasHalted = new AtomicBoolean();
  private final Thread thread = new Thread(this::run, "pawl-membership");
  private final InitService init = new InitService(this);
  private final Router uninitialized;
  private volatile Router router;
  private @Nullable Replica replica;
  private int nameAttempts;
  private int pollsWithoutMembership;
  private String lastLogged = "";
  private volatile String joinProgress = "";
  private volatile boolean closed;

  Membership(NodeResources node, Consumer<Fault> halt) {
    this.node = node;
    this.halt = halt;
    this.uninitialized =
        new Router(
            new Pipeline(node.environment()),
            List.of(
                VaultApi.ofUninitialized(this::joinProgress),
                NativeApi.ofUninitialized(init, this::joinProgress)),
            node.settings().originCheck(),
            response -> {});
    this.router = uninitialized;
    thread.setDaemon(true);
  }

  /** Returns the current routes, which change when the node joins or leaves a cluster. */
  Router router() {
    return router;
  }

  /** Returns why this node is not a member yet. */
  String joinProgress() {
    return joinProgress;
  }

  /** Starts the member stored in the data directory, unless the directory is empty or a copy. */
  synchronized void open() {
    node.directory()
        .identity()
        .filter(any -> !node.directory().isCopy())
        .ifPresent(this::startReplica);
  }

  void start() {
    thread.start();
  }

  private void startReplica(MemberIdentity self) {
    Replica opened = Replica.open(self, node, this::joinProgress, this::onLogClosed);
    replica = opened;
    router = opened.router(init);
  }

  private void stopReplica() {
    router = uninitialized;
    if (replica != null) {
      replica.close();
      replica = null;
    }
  }

  private synchronized @Nullable Replica replica() {
    return replica;
  }

  private void run() {
    while (!closed) {
      Replica current = replica();
      boolean isSettled = false;
      try {
        if (current == null) {
          findCluster();
        } else {
          isSettled = confirmMembership(current);
        }
        logProgress(
            isSettled || node.directory().identity().filter(MemberIdentity::accepted).isPresent());
        Thread.sleep(isSettled ? SETTLED_POLL_INTERVAL.toMillis() : POLL_INTERVAL.toMillis());
      } catch (InterruptedException e) {
        return;
      } catch (RuntimeException e) {
        // If the replica has changed, this node has just initialized a new cluster.
        if (Objects.equals(current, replica())) {
          halt(
              e instanceof Fault fault
                  ? fault
                  : new Fault(Sentinel.INTERNAL_ERROR, e.toString(), e));
        }
      }
    }
  }

  /** Logs why this node is not a member yet, if joining takes unusually long. */
  private void logProgress(boolean isMember) {
    pollsWithoutMembership = isMember ? 0 : pollsWithoutMembership + 1;
    if (pollsWithoutMembership >= QUIET_POLLS && !joinProgress.equals(lastLogged)) {
      lastLogged = joinProgress;
      LOG.info("This node is not a member yet. {}", joinProgress);
    }
  }

  private void halt(Fault reason) {
    if (!closed && hasHalted.compareAndSet(false, true)) {
      closed = true;
      halt.accept(reason);
    }
  }

  /** Joins the cluster of the first suitable {@code --join} node, if there is one. */
  private void findCluster() {
    Optional<MemberIdentity> previous = node.directory().identity();
    joinProgress =
        previous.isPresent()
            ? "The data directory was copied, or --listen has changed. The node will rejoin once"
                + " its cluster has a leader. If other nodes have moved too, start one with its old"
                + " --listen. If the quorum is permanently lost, see `pawl recover`."
            : node.settings().otherNodes().isEmpty()
                ? "Started without --join. To initialize a new cluster, run `pawl init`."
                : "None of the --join nodes is in a cluster with a leader. Check that --join"
                    + " lists the --http addresses of members.";
    for (String address : node.settings().otherNodes()) {
      try {
        MemberStatus status = node.peers().status(address).join();
        ClusterId cluster = status.cluster();
        // Require a leader, because a copy must keep its data while that may be all that is left.
        // A leaderless cluster may be lost for good, and later recovered under a new id.
        if (status.leader().isPresent()
            && (previous.isEmpty() || previous.get().clusterId().equals(cluster))) {
          requireKek(address);
          join(cluster);
          return;
        }
      } catch (CompletionException unreachable) {
        // That node is down, or has not joined a cluster either.
      }
    }
  }

  /**
   * Checks that this node can unwrap the cluster's keys. Otherwise it would be a useless member.
   */
  private void requireKek(String address) {
    Api.KeyList response = node.peers().keys(address).join();
    try (Keys keys = new Keys(node.kek(), new Keystore(response.clusterId()))) {
      response.ring().ifPresent(keys::load);
    }
  }

  private synchronized void join(ClusterId cluster) {
    if (replica == null && !closed) {
      MemberIdentity next = node.directory().allocateMember(cluster, false);
      node.directory().adopt(next);
      joinProgress = "Joining cluster %s.".formatted(cluster);
      startReplica(next);
    }
  }

  /**
   * Advances the join, or confirms that this node is still a member. Returns whether its membership
   * is settled, so that it can poll less often.
   */
  private boolean confirmMembership(Replica current) {
    MemberIdentity self = node.directory().identity().orElseThrow();
    try {
      long acknowledged = requestJoin(current, self);
      node.directory().markAccepted(self);
      joinProgress = "";
      nameAttempts = 0;
      if (current.log().status().last() < acknowledged) {
        throw new Fault(
            Sentinel.MEMBER_LOST_DATA,
            "The log ends before acknowledged entry %s.".formatted(acknowledged));
      }
      current.checkDivergence().ifPresent(this::halt);
      return true;
    } catch (Fault refusal) {
      switch (refusal.sentinel()) {
        case MEMBER_REMOVED, MEMBER_LOST_DATA, SLOT_TAKEN, NOT_PERMITTED -> throw refusal;
        case NAME_IN_USE -> {
          if (++nameAttempts > MAX_NAME_ATTEMPTS) {
            throw refusal;
          }
        }
        case STATE_MISMATCH -> {
          if (!self.accepted()) {
            // The cluster was lost before this node had joined, and was recovered under a new id.
            abandonJoin();
          }
        }
        default -> {}
      }
      joinProgress = String.valueOf(refusal.getMessage());
      // During a membership change, the leader is waiting to hear from the others. Poll again soon.
      return self.accepted() && refusal.sentinel() != Sentinel.MEMBERS_CHANGING;
    }
  }

  private synchronized void abandonJoin() {
    stopReplica();
    node.directory().clearIdentity();
  }

  /**
   * Asks the leader to add this node, or to confirm that it is a member. Any member can forward the
   * request.
   *
   * @return the index of the last log entry that this member has acknowledged
   */
  private long requestJoin(Replica current, MemberIdentity self) {
    Member localMember = current.self();
    ReplicatedLog log = current.log();
    Api.JoinRequest request =
        new Api.JoinRequest(
            self.cluster(),
            localMember.id(),
            localMember.http(),
            localMember.address(),
            self.accepted());
    Set<String> addresses = new LinkedHashSet<>();
    // The others may not know a leader's new address yet.
    log.leader()
        .ifPresent(
            leader ->
                addresses.add(
                    (leader.id().equals(localMember.id()) ? localMember : leader).http()));
    log.members().forEach(member -> addresses.add(member.http()));
    addresses.addAll(node.settings().otherNodes());
    Fault last =
        new Fault(Sentinel.NO_LEADER, "No leader is reachable through %s.".formatted(addresses));
    for (String address : addresses) {
      try {
        return node.peers().join(address, request).join().acknowledged();
      } catch (CompletionException e) {
        if (Throwables.getRootCause(e) instanceof Fault refusal) {
          last = last.sentinel() == Sentinel.STATE_MISMATCH ? last : refusal;
          if (!TRY_NEXT_NODE.contains(refusal.sentinel())) {
            break;
          }
        }
      }
    }
    throw last;
  }

  /**
   * Ratis closes the log of a removed member without saying why, so ask the cluster before
   * reporting a log failure.
   */
  private void onLogClosed(Fault reason) {
    Replica current = replica();
    for (int i = 0;
        i < MAX_REMOVAL_CHECKS
            && !closed
            && current != null
            && reason.sentinel() == Sentinel.LOG_FAILED;
        i++) {
      try {
        var unused = requestJoin(current, node.directory().identity().orElseThrow());
        break;
      } catch (Fault refusal) {
        if (refusal.sentinel() == Sentinel.MEMBER_REMOVED) {
          halt(refusal);
          return;
        }
        Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
      }
    }
    halt(reason);
  }

  @Override
  public synchronized ClusterId initialize() {
    new ClusterSetup(node).requireNoCluster();
    return start(allocateFirstMember());
  }

  @Override
  public synchronized void receiveBackup(long offset, Bytes chunk) {
    new ClusterSetup(node).receiveBackup(offset, chunk);
  }

  @Override
  public synchronized ClusterId restore(boolean keepTokens) {
    new ClusterSetup(node).requireNoCluster();
    return startFromBackup(keepTokens);
  }

  @Override
  public synchronized ClusterId recover(Consumer<State> authorization) {
    MemberIdentity previous =
        node.directory()
            .identity()
            .orElseThrow(() -> new Fault(Sentinel.NOT_INITIALIZED, "This node has no data."));
    ClusterSetup setup = new ClusterSetup(node);
    boolean wasRunning = replica != null;
    if (replica == null) {
      setup.requireMajorityLost(previous);
    } else if (replica.log().readBarrier().join()) {
      // Knowing of a leader is not enough: a member remembers a dead one for about a second.
      throw new Fault(Sentinel.RECOVERY_REFUSED, "A quorum has just confirmed the leader.");
    } else {
      ClusterSetup.requireMajorityLost(
          replica.cluster().survey().join().stream().map(ClusterView.Report::status).toList());
    }
    try {
      stopReplica();
      setup.writeBackup(previous, authorization);
      return startFromBackup(/* keepTokens= */ true);
    } catch (RuntimeException e) {
      if (wasRunning && replica == null) {
        startReplica(previous);
      }
      throw e;
    }
  }

  private MemberIdentity allocateFirstMember() {
    ByteBuffer random = node.environment().entropy().nextBytes(2 * Long.BYTES);
    return node.directory().allocateMember(new ClusterId(random.getLong(), random.getLong()), true);
  }

  private ClusterId startFromBackup(boolean keepTokens) {
    MemberIdentity first = allocateFirstMember();
    new ClusterSetup(node).restoreBackup(first, keepTokens);
    return start(first);
  }

  private ClusterId start(MemberIdentity first) {
    node.directory().adopt(first);
    startReplica(first);
    return first.clusterId();
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    synchronized (this) {
      stopReplica();
    }
  }
}
