// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.key.DekId;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Peers;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Carries one process's requests to the members, with a delay in each direction. It calls a
/// member's replica directly, as the HTTP routes of a `Node` would.
final class SimulatedPeers implements Peers {
  private static final Duration MAX_LATENCY = Duration.ofMillis(5);

  private final World world;
  private final BooleanSupplier isConnected;
  private final Function<RaftMember, Optional<Replica>> replicaIfReachable;

  /// @param isConnected whether the sender is running, and not partitioned
  /// @param replicaIfReachable the replica of a member, if that member is connected too
  SimulatedPeers(
      World world,
      BooleanSupplier isConnected,
      Function<RaftMember, Optional<Replica>> replicaIfReachable) {
    this.world = world;
    this.isConnected = isConnected;
    this.replicaIfReachable = replicaIfReachable;
  }

  @Override
  public CompletableFuture<MemberStatus> status(RaftMember member) {
    return call(member, replica -> completedFuture(replica.consensus().cluster().self().get()));
  }

  @Override
  public CompletableFuture<Optional<Long>> digest(RaftMember member, long index) {
    return call(
        member, replica -> completedFuture(replica.consensus().cluster().digestAfter(index)));
  }

  @Override
  public CompletableFuture<?> compact(RaftMember member) {
    return callAfterCatchUp(member, replica -> replica.compact(member.id()));
  }

  @Override
  public CompletableFuture<?> erase(RaftMember member) {
    return callAfterCatchUp(
        member, replica -> replica.keys().destruction().eraseLocally(member.id()));
  }

  @Override
  public CompletableFuture<?> checkErasure(RaftMember member) {
    return callAfterCatchUp(
        member, replica -> replica.keys().destruction().checkLocally(member.id()));
  }

  @Override
  public CompletableFuture<Boolean> needsKey(RaftMember member, DekId key) {
    return callAfterCatchUp(
        member,
        replica -> replica.keys().destruction().isNeededBy(member.id(), key, replica.state()));
  }

  @Override
  public String url(RaftMember member) {
    return member.httpAddress();
  }

  private <T> CompletableFuture<T> callAfterCatchUp(
      RaftMember member, Function<Replica, T> handler) {
    return call(
        member,
        replica ->
            replica
                .consensus()
                .catchUp()
                // The handler may block, so it must not run inside one of the log's callbacks.
                .thenCompose(_ -> world.time().blocking(() -> handler.apply(replica))));
  }

  private <T> CompletableFuture<T> call(
      RaftMember member, Function<Replica, CompletableFuture<T>> handler) {
    return deliver(member)
        .thenCompose(handler)
        .thenCompose(value -> deliver(member).thenApply(_ -> value));
  }

  /// Delays a request or a response, and returns the member's replica. It fails if this process or
  /// the member is not connected by then.
  private CompletableFuture<Replica> deliver(RaftMember member) {
    return world
        .time()
        .after(world.randomUpTo(MAX_LATENCY))
        .thenApply(_ ->
            replicaIfReachable
                .apply(member)
                .filter(_ -> isConnected.getAsBoolean())
                .orElseThrow(() -> new UncheckedIOException(new ConnectException())));
  }
}
