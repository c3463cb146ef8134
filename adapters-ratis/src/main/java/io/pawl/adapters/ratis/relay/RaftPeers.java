// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import io.pawl.ports.log.RaftMember;
import org.apache.ratis.protocol.RaftPeer;

/// Converts between members and Ratis' peers.
public final class RaftPeers {
  private RaftPeers() {}

  /// Stores the member's HTTP address as the peer's client address, which Ratis replicates without
  /// using it.
  public static RaftPeer peer(RaftMember member) {
    return RaftPeer.newBuilder()
        .setId(member.id())
        .setAddress(member.address())
        .setClientAddress(member.httpAddress())
        .build();
  }

  public static RaftMember member(RaftPeer peer) {
    return new RaftMember(peer.getId().toString(), peer.getAddress(), peer.getClientAddress());
  }
}
