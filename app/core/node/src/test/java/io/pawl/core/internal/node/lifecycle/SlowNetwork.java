// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static java.util.stream.Collectors.toMap;

import io.pawl.domain.fault.ClusterError;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The network of a roll call, on which some nodes respond only in the last round.
final class SlowNetwork implements RollCall.Network {
  private final List<SimulatedNode> nodes;
  private final Predicate<SimulatedNode> isSlow;
  private final Predicate<SimulatedNode> hasQuorum;
  private int roundsLeft = 3;

  SlowNetwork(
      List<SimulatedNode> nodes,
      Predicate<SimulatedNode> isSlow,
      Predicate<SimulatedNode> hasQuorum) {
    this.nodes = nodes;
    this.isSlow = isSlow;
    this.hasQuorum = hasQuorum;
  }

  @Override
  public Map<String, RollCall.Response> ask() {
    roundsLeft--;
    return askBriefly();
  }

  @Override
  public Map<String, RollCall.Response> askBriefly() {
    return nodes.stream().collect(toMap(node -> node.name, this::responseOf));
  }

  private RollCall.Response responseOf(SimulatedNode node) {
    if (!node.isUp() || (isSlow.test(node) && roundsLeft > 0)) {
      return new RollCall.Unknown("timed out", /* isRunning= */ false);
    }
    if (hasQuorum.test(node)) {
      throw ClusterError.RECOVERY_REFUSED.fault("%s has a quorum.", node.name);
    }
    return node.status()
        .<RollCall.Response>map(RollCall.Present::new)
        .orElseGet(RollCall.Empty::new);
  }

  @Override
  public boolean waitFor(String unknownNodes) {
    return roundsLeft > 0;
  }
}
