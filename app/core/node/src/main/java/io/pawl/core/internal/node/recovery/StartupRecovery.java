// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.recovery;

import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.lifecycle.Suspension;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.supervisor.Supervisor;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Recovers a cluster from the data of a node that has just started, in two cases: when the
/// application [asks for that][#recoverFromOwnData], and when a standalone node [finds its member
/// suspended][#recoverIfSuspended]. A standalone node has no peers to rejoin, so it must either
/// recover by itself or fail at once.
public final class StartupRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(StartupRecovery.class);

  private final NodeResources resources;
  private final Supervisor supervisor;
  private final ClusterRecovery recovery;

  public StartupRecovery(NodeResources resources, Supervisor supervisor) {
    this.resources = resources;
    this.supervisor = supervisor;
    this.recovery = new ClusterRecovery(resources, supervisor);
  }

  /// Recovers the cluster. A standalone node cannot ask other members to leave, so its member must
  /// have been the only one.
  public ClusterId recoverFromOwnData(boolean force) {
    if (resources.settings().isStandalone()) {
      NodeState state = supervisor.lifecycle().state();
      state.suspended().ifPresent(this::requireAlone);
      if (!force && state instanceof NodeState.Running running && !running.self().isJoining()) {
        // There is nothing to recover. The directory was only renamed, which its marker survives,
        // or it has been recovered already.
        return running.self().clusterId();
      }
    }
    return recovery.recover(force, /* morePeers= */ List.of());
  }

  /// Recovers a standalone node if it is suspended, or throws why that would be unsafe.
  public void recoverIfSuspended() {
    switch (supervisor.lifecycle().state()) {
      case NodeState.Suspended(Suspension member, _) -> resume(member);
      case NodeState.Active active when active.self().isJoining() ->
          throw notStandaloneFault("a node that is joining a cluster");
      default -> {}
    }
  }

  /// Recovers a member that has all of its writes, and that was its cluster's only one.
  private void resume(Suspension member) {
    requireAlone(member);
    if (!member.role().hasCompleteLog()) {
      throw damagedFault(member);
    }
    if (resources.directory().isCopy()) {
      resumeCopy();
    } else {
      LOG.warn(
          "{} has lost its vote, or its recovery was interrupted. Continuing under new keys.",
          resources.settings().data());
      recovery.surveyAndRecover(RecoveryMode.LOSSLESS, /* morePeers= */ List.of());
    }
  }

  /// Continues a copied directory as a separate database. A move cannot be told from a copy, whose
  /// original may still be running under the same ID. The directory therefore gets a new ID, which
  /// is refused if the node is configured with the old one.
  private void resumeCopy() {
    if (resources.settings().database().isPresent()) {
      throw ClusterError.NODE_NOT_READY.fault(
          "%s was copied or moved, or has lost its identity. "
              + "If this is the only current copy, and the original will never run again, call"
              + " `NodeBuilder.recover`, which keeps the ID. To run this directory as a separate"
              + " database with a new ID, start it once without `NodeBuilder.database`.",
          resources.settings().data());
    }
    LOG.warn(
        "{} was copied or moved, or has lost its identity. Continuing under new keys and a new database ID.",
        resources.settings().data());
    recovery.surveyAndRecover(RecoveryMode.FORK, /* morePeers= */ List.of());
  }

  private void requireAlone(Suspension member) {
    int size = member.log().members().size();
    if (size > 1) {
      throw notStandaloneFault("a cluster of %s members".formatted(size));
    }
  }

  private Fault notStandaloneFault(String owner) {
    return ClusterError.NODE_NOT_READY.fault(
        "%s belongs to %s, but this node is standalone. Configure it with `NodeBuilder.listen`, and with its name, peers and database ID.",
        resources.settings().data(), owner);
  }

  /// Returns the error for a damaged member. If the store of a previous engine still exists, the
  /// error advises switching back to that engine first, because a forced recovery would not read
  /// that store.
  private Fault damagedFault(Suspension member) {
    Optional<String> engine = resources.directory().filesOf(member.identity()).previousEngine();
    return engine.isPresent()
        ? ClusterError.NODE_NOT_READY.fault(
            "The new engine cannot build its store, because the log or the snapshot is damaged. First start this node with the engine %s, whose store may repair them.",
            engine.get())
        : ClusterError.NODE_NOT_READY.fault(member.explain());
  }
}
