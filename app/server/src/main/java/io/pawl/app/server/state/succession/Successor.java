// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state.succession;

import io.pawl.app.api.error.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/**
 * A cluster that has been prepared from a backup.
 *
 * @param firstMember the id of the member that starts it
 */
public record Successor(ClusterId cluster, String firstMember) {
  /** Why the old cluster refuses requests. Anyone may read it. */
  public Fault refusal() {
    return ClusterError.RESTORE_IN_PROGRESS.fault(
        "A restore by Pawl 1.1 has replaced this cluster. Start this node with an empty data directory, and let it join member %s.",
        firstMember);
  }

  ByteWriter writeTo(ByteWriter out) {
    return cluster.writeTo(out).string(firstMember);
  }

  static Successor read(ByteReader in) {
    return new Successor(ClusterId.read(in), in.string("first_member"));
  }
}
