// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Suppliers;
import io.pawl.core.internal.replica.Replica;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Tells an operator's client the revision, the cluster and its members with every response.
final class ClusterHeaders {
  /// The header with the cluster's ID, followed by a space and the URLs of its members.
  static final String CLUSTER = "Pawl-Cluster";

  private final Replica replica;
  private final Supplier<String> cluster =
      Suppliers.memoizeWithExpiration(this::describeCluster, Duration.ofSeconds(1));

  ClusterHeaders(Replica replica) {
    this.replica = replica;
  }

  /// Passes each header's name and value to a response.
  void addTo(BiConsumer<String, Object> response) {
    long revision = replica.applier().revision();
    response.accept("Pawl-Revision", revision);
    // Omit the header while the state is empty, because this member may yet join another cluster.
    if (revision > 0) {
      response.accept(CLUSTER, cluster.get());
    }
  }

  private String describeCluster() {
    return replica.clusterId()
        + replica.consensus().log().members().stream()
            .map(replica.ports().peers()::url)
            .collect(joining(",", " ", ""));
  }
}
