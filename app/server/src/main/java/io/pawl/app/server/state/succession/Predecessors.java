// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state.succession;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.List;
import java.util.Optional;

/** The clusters that a cluster has replaced, oldest first. */
public record Predecessors(List<Cluster> clusters) {
  /** A replaced cluster, and the names of the nodes that were its members at the end. */
  public record Cluster(ClusterId id, List<String> nodes) {
    public Cluster {
      nodes = List.copyOf(nodes);
    }
  }

  public Predecessors {
    clusters = List.copyOf(clusters);
  }

  Optional<ClusterId> original() {
    return clusters.stream().findFirst().map(Cluster::id);
  }

  ByteWriter writeTo(ByteWriter out) {
    out.u8(clusters.size());
    clusters.forEach(cluster -> cluster.id().writeTo(out).stringList(cluster.nodes()));
    return out;
  }

  static Predecessors read(ByteReader in) {
    return new Predecessors(
        in.list(
            in.u8("count"), each -> new Cluster(ClusterId.read(each), each.stringList("nodes"))));
  }
}
