// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.rotation.KeyTable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The simulation's own checks of the members, for when no incident is under way: that they are
/// ready, that they have the same rows, and that they can restart.
final class MemberChecks {
  /// Without incidents, anything that takes longer is stuck.
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final World world;
  private final Nodes nodes;

  MemberChecks(World world, Nodes nodes) {
    this.world = world;
    this.nodes = nodes;
  }

  /// Compares the stores before and after each kind of restart.
  void checkRestarts() {
    checkStores();
    restartAll("restarts every member", SimulatedNode::disk);
    checkStores();
    restartAll(
        "restarts every member without its store",
        node -> nodes.disks().createWithSameEngine(node.disk()));
    checkStores();
  }

  private void checkStores() {
    awaitReady();
    awaitAll("apply the same entries", this::isLevelWithFirstMember);
    Invariants.checkStores(nodes.all());
  }

  private boolean isLevelWithFirstMember(Replica replica) {
    return replica.applier().applied().equals(nodes.all().getFirst().replica().applier().applied());
  }

  private void restartAll(String description, Function<SimulatedNode, SimulatedDisk> nextDisk) {
    world.record("check", description);
    nodes.all().forEach(SimulatedNode::stop);
    nodes.all().forEach(node -> nodes.start(node.self(), nextDisk.apply(node)));
  }

  /// Waits until every member has caught up, and could append an entry.
  void awaitReady() {
    for (SimulatedNode node : nodes.all()) {
      // Like any query, this one first waits until its member has caught up.
      world.time().await(node.database().async().keys().active(Purpose.RAFT));
    }
    awaitAll("use the active raft key", MemberChecks::appendsUnderActiveKey);
  }

  private static boolean appendsUnderActiveKey(Replica replica) {
    return KeyTable.activeRaftKey(replica.state())
        .filter(replica.keys().raftCipher()::appendsUnder)
        .isPresent();
  }

  /// @param goal completes the message "n1 does not ..."
  private void awaitAll(String goal, Predicate<Replica> condition) {
    Supplier<Optional<SimulatedNode>> straggler =
        () -> nodes.all().stream().filter(node -> !condition.test(node.replica())).findFirst();
    CompletableFuture<Void> timeout = world.time().after(TIMEOUT);
    world.time().runUntil(() -> timeout.isDone() || straggler.get().isEmpty());
    if (straggler.get().isPresent()) {
      throw new AssertionError("%s does not %s.".formatted(straggler.get().get(), goal));
    }
  }
}
