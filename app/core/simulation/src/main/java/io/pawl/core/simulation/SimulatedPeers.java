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

/// One process's requests to the members, which respond as a `Node` does.
final class SimulatedPeers implements Peers {
  private static final Duration MAX_LATENCY = Duration.ofMillis(5);

  private final World world;
  private final BooleanSupplier isConnected;
  private final Function<RaftMember, Optional<Replica>> reachable;

  /// @param isConnected whether the sender is running, and not partitioned
  /// @param reachable the replica of a member, if that is connected too
  SimulatedPeers(
      World world, BooleanSupplier isConnected, Function<RaftMember, Optional<Replica>> reachable) {
    this.world = world;
    this.isConnected = isConnected;
    this.reachable = reachable;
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
    return callOnceCurrent(member, replica -> replica.compact(member.id()));
  }

  @Override
  public CompletableFuture<?> erase(RaftMember member) {
    return callOnceCurrent(
        member, replica -> replica.keys().destruction().eraseLocally(member.id()));
  }

  @Override
  public CompletableFuture<?> checkErasure(RaftMember member) {
    return callOnceCurrent(
        member, replica -> replica.keys().destruction().checkLocally(member.id()));
  }

  @Override
  public CompletableFuture<Boolean> needsKey(RaftMember member, DekId key) {
    return callOnceCurrent(
        member,
        replica -> replica.keys().destruction().isNeededBy(member.id(), key, replica.state()));
  }

  @Override
  public String url(RaftMember member) {
    return member.httpAddress();
  }

  private <T> CompletableFuture<T> callOnceCurrent(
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
    return send(member)
        .thenCompose(handler)
        .thenCompose(value -> send(member).thenApply(_ -> value));
  }

  /// Delivers one message in either direction, or fails if one of the two is not connected.
  private CompletableFuture<Replica> send(RaftMember member) {
    return world
        .time()
        .after(world.upTo(MAX_LATENCY))
        .thenApply(_ ->
            reachable
                .apply(member)
                .filter(_ -> isConnected.getAsBoolean())
                .orElseThrow(() -> new UncheckedIOException(new ConnectException())));
  }
}
