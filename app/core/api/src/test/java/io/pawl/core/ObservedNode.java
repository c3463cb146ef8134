// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.node.NodeStartup;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.peers.MemberStatus;
import java.io.Serializable;
import java.time.Duration;
import java.util.Optional;

/// A node in this JVM, with access to the internals that the API does not report.
final class ObservedNode {
  /// A function that runs in the JVM of a node. It may capture and return only serializable values.
  interface Query<T> extends Serializable {
    T apply(ObservedNode node);
  }

  private final RunningNode running;
  private final Node node;

  ObservedNode(NodeConfig config) {
    running = NodeStartup.start(config.settings(), cause -> {});
    node = new Node(running);
  }

  Node node() {
    return node;
  }

  Database database() {
    return node.database();
  }

  /// Returns the replica of the member that is serving. A repair replaces it.
  Optional<Replica> serving() {
    return running.routeContext().serving();
  }

  Replica replica() {
    return running.routeContext().requireServing();
  }

  /// Returns the status of the member, unless it is not serving.
  Optional<MemberStatus> status() {
    return serving().map(replica -> replica.consensus().cluster().self().get());
  }

  ClusterId cluster() {
    return status().orElseThrow().cluster();
  }

  boolean isSuspended() {
    return running.routeContext().suspendedStatus().isPresent();
  }

  /// Checks now, whereas [Node#health] returns the result of an earlier check.
  String notReadyReason() {
    try {
      node.awaitReady(Duration.ZERO);
      return "";
    } catch (Fault notReady) {
      return notReady.detail();
    }
  }
}
