// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;

/// The events of a [Simulation] that affect a whole deployment. Each lets it settle first.
record Deployments(Simulation simulation, List<SimulatedNode> nodes, SimulatedRaft raft) {
  static final String LOST_IN_ROLLOUT = "the writes that the rollout has lost";
  static final String SUPERSEDED_SERVES = "the superseded members that have a quorum";

  /// Restarts one node after another on an ephemeral directory, for as long as each becomes ready.
  /// All containers then restart, and find their volumes again.
  void rollOutWithoutVolumes() {
    simulation.settle();
    BigInteger earlier = raft.acknowledged();
    for (SimulatedNode node : nodes) {
      node.unmount();
      simulation.runWithoutOperator();
      if (!simulation.servesAsMember(node)) {
        break;
      }
    }
    for (SimulatedNode node : nodes) {
      if (!node.isMounted()) {
        node.loseDisk();
        node.mount();
      }
      node.restart();
    }

    assertThat(raft.acknowledged().andNot(earlier).andNot(simulation.storedWrites()))
        .as(LOST_IN_ROLLOUT)
        .isZero();
  }

  /// Forces a recovery while all other machines are off. They then boot with their old
  /// configuration, once while the survivor runs, and again while it is down.
  void returnAfterRecovery(SimulatedNode survivor, SimulatedOperator operator) {
    simulation.settle();
    List<SimulatedNode> lost = nodes.stream().filter(it -> !it.equals(survivor)).toList();
    lost.forEach(SimulatedNode::crash);
    simulation.recover(survivor, /* force= */ true);
    survivor.advance(Simulation.TO_COMPLETION);
    operator.configureOnly(survivor);

    simulation.runWithoutOperator();
    assertThat(lost).as(SUPERSEDED_SERVES).noneMatch(simulation::hasQuorum);

    survivor.crash();
    lost.forEach(SimulatedNode::restart);
    lost.forEach(node -> raft.elect(node, nodes));
    assertThat(lost).as(SUPERSEDED_SERVES).noneMatch(simulation::hasQuorum);
  }
}
