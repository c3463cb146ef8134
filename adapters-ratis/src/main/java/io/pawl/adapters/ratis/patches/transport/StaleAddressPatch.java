// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.transport;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.PeerProxyMap;

/// Makes a server use each peer's latest address. Ratis keeps the first one that it has seen.
///
/// An address can change while its member is the only one in the cluster. A member that joins later
/// replays the log, sees the old address first, and could then never reach that member.
public final class StaleAddressPatch {
  private final GrpcServicesImpl rpc;
  private final Map<RaftPeerId, String> addresses = new HashMap<>();

  public StaleAddressPatch(GrpcServicesImpl rpc) {
    this.rpc = rpc;
  }

  /// Records the peers of a configuration. Ratis connects to one when it first sends a request.
  public synchronized void update(Collection<RaftPeer> peers) {
    PeerProxyMap<?> clients = rpc.getProxies();
    for (RaftPeer peer : peers) {
      String previous = addresses.put(peer.getId(), peer.getAddress());
      if (previous != null && !previous.equals(peer.getAddress())) {
        // The reset closes the client, but registers the old address again, so remove that too.
        clients.resetProxy(peer.getId());
        ((Map<?, ?>) RatisField.CLIENTS_BY_PEER.get(clients)).remove(peer.getId());
      }
    }
    clients.addRaftPeers(peers);
  }
}
