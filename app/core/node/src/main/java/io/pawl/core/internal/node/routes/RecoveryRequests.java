// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.routes;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.peers.Promise;
import java.util.List;

/// This node's part in the recovery of a cluster, whether this node or another leads that recovery.
/// Its methods block.
public interface RecoveryRequests {

  /// Starts a cluster from this node's own data, unless its cluster can still elect a leader.
  ///
  /// @param force whether to proceed even if unreachable or damaged members may have later writes
  /// @param morePeers further addresses at which members may run, as `HOST:PORT`
  ClusterId recover(boolean force, List<String> morePeers);

  /// Stops this node's member for good, unless its cluster has a quorum.
  Promise leave(ClusterId cluster, NodeName recoverer);
}
