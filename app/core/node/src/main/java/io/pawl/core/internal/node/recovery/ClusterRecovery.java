// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.recovery;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.node.lifecycle.Suspension;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.routes.RecoveryRequests;
import io.pawl.core.internal.node.supervisor.Supervisor;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.peers.Promise;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns the requests to recover a cluster into events of the lifecycle. It consults the peers on
/// the caller's thread, so that a slow peer does not hold up the lifecycle.
public final class ClusterRecovery implements RecoveryRequests {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterRecovery.class);

  private static final int MAX_MORE_PEERS = 64;

  /// Excludes a path or a query, which would let the caller send any request as this member.
  private static final Pattern ADDRESS = Pattern.compile("[\\w.:\\[\\]-]+:\\d+");

  private final NodeResources node;
  private final Supervisor supervisor;

  public ClusterRecovery(NodeResources node, Supervisor supervisor) {
    this.node = node;
    this.supervisor = supervisor;
  }

  @Override
  public ClusterId recover(boolean force, List<String> morePeers) {
    checkArgument(
        morePeers.size() <= MAX_MORE_PEERS
            && morePeers.stream().allMatch(ADDRESS.asMatchPredicate()),
        "A recovery takes at most %s peers, each as HOST:PORT.",
        MAX_MORE_PEERS);
    return recover(RecoveryMode.of(force), morePeers);
  }

  private ClusterId recover(RecoveryMode mode, List<String> morePeers) {
    Survey survey = new RecoverySurvey(node, supervisor, morePeers).take(mode);
    Event request = new Event.Recover(survey, mode);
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

  // A node that recovers by itself, without a request.

  /// Recovers the cluster. A standalone node cannot ask other members, so it must have none.
  public ClusterId recoverFromOwnData(boolean force) {
    if (node.settings().isStandalone()) {
      NodeState state = supervisor.lifecycle().state();
      state.suspended().ifPresent(this::requireAlone);
      if (!force && state instanceof NodeState.Running running && !running.self().isJoining()) {
        return running.self().clusterId(); // It was only renamed, or has been recovered already.
      }
    }
    return recover(force, List.of());
  }

  /// A standalone node has no peers to wait for, so it either resumes or fails at once.
  public void resumeStandalone() {
    switch (supervisor.lifecycle().state()) {
      case NodeState.Suspended(Suspension member, _) -> resume(member);
      case NodeState.Active active when active.self().isJoining() ->
          throw notStandalone("a node that is joining a cluster");
      default -> {}
    }
  }

  /// Recovers a member that has all of its writes, and that was its cluster's only one.
  private void resume(Suspension member) {
    requireAlone(member);
    if (!member.role().hasCompleteLog()) {
      throw damaged(member);
    }
    // A move cannot be told from a copy, whose original may still be running under the same ID.
    boolean isCopy = node.directory().isCopy();
    if (isCopy && node.settings().database().isPresent()) {
      throw ClusterError.NODE_NOT_READY.fault(
          "%s was copied or moved, or has lost its identity. "
              + "If this is the only current copy, and the original will never run again, call"
              + " `NodeBuilder.recover`, which keeps the ID. To run this directory as a separate"
              + " database with a new ID, start it once without `NodeBuilder.database`.",
          node.settings().data());
    }
    LOG.warn(
        isCopy
            ? "{} was copied or moved, or has lost its identity. Continuing under new keys and a new database ID."
            : "{} has lost its vote, or its recovery was interrupted. Continuing under new keys.",
        node.settings().data());
    recover(isCopy ? RecoveryMode.FORK : RecoveryMode.LOSSLESS, List.of());
  }

  private void requireAlone(Suspension member) {
    int size = member.log().members().size();
    if (size > 1) {
      throw notStandalone("a cluster of %s members".formatted(size));
    }
  }

  private Fault notStandalone(String owner) {
    return ClusterError.NODE_NOT_READY.fault(
        "%s belongs to %s, but this node is standalone. Configure it with `NodeBuilder.listen`, and with its name, peers and database ID.",
        node.settings().data(), owner);
  }

  /// Returns the error for a damaged member. If the store of a previous engine still exists, the
  /// error advises switching back to that engine first, because a forced recovery would not read
  /// that store.
  private Fault damaged(Suspension member) {
    Optional<String> engine = node.directory().filesOf(member.identity()).previousEngine();
    return engine.isPresent()
        ? ClusterError.NODE_NOT_READY.fault(
            "The new engine cannot build its store, because the log or the snapshot is damaged. First start this node with the engine %s, whose store may repair them.",
            engine.get())
        : ClusterError.NODE_NOT_READY.fault(member.explain());
  }
}
