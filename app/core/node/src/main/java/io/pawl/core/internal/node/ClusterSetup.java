// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.node.directory.StoredIdentity;
import io.pawl.core.internal.node.frontend.Initializer;
import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.Platform;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.domain.fault.Advice;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Turns the requests that start a new cluster into events. It consults the peers on the caller's
 * thread, so that a slow peer does not hold up the lifecycle.
 */
record ClusterSetup(NodeResources node, Supervisor supervisor) implements Initializer {
  private static final int MAX_MORE_PEERS = 64;

  /** Excludes a path or a query, which would let the caller send any request as this member. */
  private static final Pattern ADDRESS = Pattern.compile("[\\w.:\\[\\]-]+:\\d+");

  @Override
  public ClusterId initialize() {
    return initialize(Optional.empty());
  }

  @Override
  public ClusterId restore(Consumer<CommandTransaction> amendments) {
    return initialize(Optional.of(new Platform.Backup(amendments)));
  }

  private ClusterId initialize(Optional<Platform.Backup> backup) {
    Fault.throwIfPresent(supervisor.lifecycle().refusalToInitialize());
    requireEmptyDirectory();
    List<MemberStatus> others = node.peers().statuses(node.settings().otherNodes()).join();
    return supervisor.whileCreatingCluster(
        () -> {
          // If a peer has reported a cluster, the lifecycle refuses the request for good.
          if (others.isEmpty()) {
            requireNoObjection();
          }
          return supervisor.request(new Event.Initialize(backup, others)).cluster().orElseThrow();
        });
  }

  /** Reads the directory again, because an operator may have put data there since the start. */
  private void requireEmptyDirectory() {
    StoredIdentity stored = StoredIdentity.read(node.settings().data(), node.build().log());
    if (stored.database().isPresent()) {
      throw ClusterError.ALREADY_INITIALIZED.fault(
          "%s now holds database %s. Restart the node to open it.",
          node.settings().data(), stored.database().get());
    }
    stored.requireNoUnrecordedMember();
  }

  /**
   * Requires every peer to confirm that it has no cluster. Without a database ID, this node may be
   * a member that has lost its disk, and a peer that does not respond may still have the data.
   */
  private void requireNoObjection() {
    List<CompletableFuture<Optional<String>>> responses =
        node.settings().otherNodes().stream()
            .map(peer -> node.peers().objectionToNewCluster(peer))
            .toList();
    // The list may name this node by an alias, in which case it receives its own objection.
    String own = supervisor.creatingCluster().detail();
    List<String> objections =
        responses.stream()
            .flatMap(it -> it.join().stream())
            .filter(it -> !it.endsWith(own))
            .toList();
    if (!objections.isEmpty()) {
      throw ClusterError.NODE_NOT_READY.fault(
          "No cluster was created. %s %s",
          String.join(" ", objections), node.wording().of(Advice.START_EVERY_PEER));
    }
  }

  /** Writes a chunk of the backup that {@link #restore} reads. Offset 0 starts a new upload. */
  @Override
  public void receiveBackup(long offset, Bytes chunk) {
    supervisor.run(
        () -> {
          Fault.throwIfPresent(supervisor.lifecycle().refusalToInitialize());
          new FirstMembers(node.storage()).writeChunk(offset, chunk);
        });
  }

  @Override
  public ClusterId recover(boolean force, List<String> morePeers, Consumer<State> authorization) {
    checkArgument(
        morePeers.size() <= MAX_MORE_PEERS
            && morePeers.stream().allMatch(ADDRESS.asMatchPredicate()),
        "A recovery takes at most %s peers, each as HOST:PORT.",
        MAX_MORE_PEERS);
    return recover(RecoveryMode.of(force), morePeers, authorization);
  }

  ClusterId recover(RecoveryMode mode, List<String> morePeers, Consumer<State> authorization) {
    Survey survey = new RecoverySurvey(node, supervisor, morePeers).take(mode);
    Event request = new Event.Recover(survey, mode, authorization);
    return supervisor.request(request).cluster().orElseThrow();
  }

  @Override
  public Promise leave(ClusterId cluster, NodeName recoverer) {
    // Refuse without queueing behind this node's own recovery. Otherwise, two nodes that recover at
    // the same time would wait for each other.
    NodeState state = supervisor.lifecycle().state();
    if (state instanceof NodeState.Replaying || state instanceof NodeState.Fencing) {
      throw ClusterError.RECOVERY_REFUSED.fault("This node is recovering the cluster itself.");
    }
    return supervisor
        .request(new Event.Leave(cluster, recoverer.value(), supervisor.hasQuorum()))
        .promise();
  }
}
