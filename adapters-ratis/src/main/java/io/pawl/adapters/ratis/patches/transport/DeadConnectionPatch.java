// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.transport;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.timing.Timeouts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.util.Timestamp;
import org.apache.ratis.util.function.CheckedFunction;

/// Replaces the channel to a peer that does not respond, which resolves its name again. If the peer
/// has moved to another IP address, Ratis would use the old connection until TCP gives up on it,
/// after about 15 minutes.
///
/// The replacement may be dead too, if it was opened during a partition. No timeout can tell that
/// from a slow handshake, but a second connection can. While the replacement is connecting, this
/// class therefore opens *probes* to the same peer. If a probe connects first, the network has
/// healed, and the channel is replaced again. If handshakes are merely slow, the replacement
/// normally finishes first, because it started first.
///
/// [#refreshIfIdle] avoids a related delay, on a channel that has kept an old IP address but has no
/// connection. Ratis' *client* for a peer has two channels, of which one is only for heartbeats.
public final class DeadConnectionPatch {
  private static final List<RatisField> CHANNELS =
      List.of(RatisField.CHANNEL, RatisField.HEARTBEAT_CHANNEL);

  private final GrpcServicesImpl rpc;

  /// When each peer's channel was replaced, unless the peer has responded since.
  private final Map<RaftPeerId, Timestamp> replacedAt = new ConcurrentHashMap<>();

  public DeadConnectionPatch(GrpcServicesImpl rpc) {
    this.rpc = rpc;
  }

  /// Records that a peer's channel works, so that it is replaced at once if it fails later.
  public void onResponse(RaftPeerId peer) {
    replacedAt.remove(peer);
  }

  /// Replaces a peer's channel and fails its calls. If that channel is itself a recent replacement,
  /// opens a probe instead. Call this about once a second until the peer responds. Does not block.
  public synchronized void reconnect(RaftPeerId peer) {
    Timestamp last = replacedAt.get(peer);
    if (last == null || last.elapsedTimeMs() >= Timeouts.CONNECT.toMillis()) {
      replace(peer);
      return;
    }
    try {
      probe(peer);
    } catch (IOException _) {
      // The server has closed, and needs no connection.
    }
  }

  private void probe(RaftPeerId peer) throws IOException {
    ManagedChannel current = channelOf(rpc.getProxies().getProxy(peer));
    ConnectivityState state = current.getState(/* requestConnection= */ false);
    if (!isTryingToConnect(state)) {
      return;
    }
    Object probe = newClient(peer, current.authority());
    // The probe ends once it has an outcome, or the current channel has one or is closed.
    current.notifyWhenStateChanged(state, () -> close(probe));
    connect(
        channelOf(probe),
        outcome -> {
          close(probe);
          if (outcome == ConnectivityState.READY) {
            replaceIfOvertaken(peer, current);
          }
        });
  }

  /// Once an attempt has failed, gRPC reports `TRANSIENT_FAILURE` even during its further attempts.
  private static boolean isTryingToConnect(ConnectivityState state) {
    return state == ConnectivityState.CONNECTING || state == ConnectivityState.TRANSIENT_FAILURE;
  }

  /// Creates a client with the same settings as Ratis' own. Its channels connect only on request.
  private Object newClient(RaftPeerId peer, String address) throws IOException {
    @SuppressWarnings("unchecked") // This is the field's declared type.
    var factory =
        (CheckedFunction<RaftPeer, Object, IOException>)
            RatisField.CLIENT_FACTORY.get(rpc.getProxies());
    return factory.apply(RaftPeer.newBuilder().setId(peer).setAddress(address).build());
  }

  private static ManagedChannel channelOf(Object client) {
    return (ManagedChannel) RatisField.CHANNEL.get(client);
  }

  private static void connect(ManagedChannel channel, Consumer<ConnectivityState> onOutcome) {
    ConnectivityState state = channel.getState(/* requestConnection= */ true);
    if (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
      channel.notifyWhenStateChanged(state, () -> connect(channel, onOutcome));
    } else {
      onOutcome.accept(state);
    }
  }

  private static void close(Object client) {
    CHANNELS.forEach(field -> ((ManagedChannel) field.get(client)).shutdownNow());
  }

  /// Replaces a channel that is still trying to connect, although a probe has succeeded.
  private synchronized void replaceIfOvertaken(RaftPeerId peer, ManagedChannel channel) {
    if (!channel.isShutdown()
        && isTryingToConnect(channel.getState(/* requestConnection= */ false))) {
      replace(peer);
    }
  }

  private void replace(RaftPeerId peer) {
    replacedAt.put(peer, Timestamp.currentTime());
    // Set the interrupt flag, or Ratis would wait six seconds for the pending calls before it
    // cancels them.
    boolean wasInterrupted = Thread.currentThread().isInterrupted();
    Thread.currentThread().interrupt();
    rpc.getProxies().resetProxy(peer);
    if (!wasInterrupted) {
      Thread.interrupted();
    }
  }

  /// Makes a peer's channels resolve its name again, if they have no connection. Does not block.
  ///
  /// gRPC resolves a name when a connection ends, at which time a restarting peer still has its old
  /// IP address. A follower does not use its channels, so they would keep that address until the
  /// follower becomes the leader, and then wait for it to time out.
  public void refreshIfIdle(RaftPeerId peer) throws IOException {
    Object client = rpc.getProxies().getProxy(peer);
    for (RatisField field : CHANNELS) {
      ManagedChannel channel = (ManagedChannel) field.get(client);
      if (channel.getState(/* requestConnection= */ false) == ConnectivityState.IDLE) {
        // Unlike the end of a connection, this also discards the resolver and its addresses.
        channel.enterIdle();
      }
    }
  }
}
