// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.recovery;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.routes.RecoveryRequests;
import io.pawl.core.internal.node.supervisor.Supervisor;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.peers.Promise;
import java.util.List;
import java.util.regex.Pattern;

/// Turns the requests to recover a cluster into events of the lifecycle. It consults the peers on
/// the caller's thread, so that a slow peer does not hold up the lifecycle.
public final class ClusterRecovery implements RecoveryRequests {
  private static final int MAX_MORE_PEERS = 64;

  /// Matches `HOST:PORT`. It excludes a path or a query, with which the caller could make this
  /// member send any request.
  private static final Pattern ADDRESS = Pattern.compile("[\\w.:\\[\\]-]+:\\d+");

  private final NodeResources resources;
  private final Supervisor supervisor;

  public ClusterRecovery(NodeResources resources, Supervisor supervisor) {
    this.resources = resources;
    this.supervisor = supervisor;
  }

  @Override
  public ClusterId recover(boolean force, List<String> morePeers) {
    checkArgument(
        morePeers.size() <= MAX_MORE_PEERS
            && morePeers.stream().allMatch(ADDRESS.asMatchPredicate()),
        "A recovery takes at most %s peers, each as HOST:PORT.",
        MAX_MORE_PEERS);
    return surveyAndRecover(RecoveryMode.of(force), morePeers);
  }

  @CanIgnoreReturnValue
  ClusterId surveyAndRecover(RecoveryMode mode, List<String> morePeers) {
    Survey survey = new RecoverySurvey(resources, supervisor, morePeers).take(mode);
    Event request = new Event.Recover(survey, mode);
    return supervisor.handleOnLifecycleThread(request).cluster().orElseThrow();
  }

  @Override
  public Promise leave(ClusterId cluster, NodeName recoverer) {
    // Refuse without queueing behind this node's own recovery. Otherwise, two nodes that recover at
    // the same time would wait for each other.
    NodeState state = supervisor.lifecycle().state();
    if (state instanceof NodeState.Replaying || state instanceof NodeState.Fencing) {
      throw ClusterError.RECOVERY_REFUSED.fault("This node is recovering the cluster itself.");
    }
    Event request = new Event.Leave(cluster, recoverer.value(), supervisor.hasQuorum());
    return supervisor.handleOnLifecycleThread(request).promise();
  }
}
