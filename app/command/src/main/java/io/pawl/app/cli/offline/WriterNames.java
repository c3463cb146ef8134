// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.ports.log.RaftMember;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Finds the names behind slots and node IDs, by hashing the names of the members. A thief can do
/// the same, because the membership is not encrypted.
final class WriterNames {
  private static final int MAX_NODES = 64;

  private final Set<NodeName> nodes = new LinkedHashSet<>();

  /// @param id a [Printable] member ID
  void addMember(String id) {
    if (MemberIdentity.isValidId(id) && nodes.size() < MAX_NODES) {
      nodes.add(new NodeName(RaftMember.nodeOf(id)));
    }
  }

  /// Returns empty if several members hash to the slot, because only the registry knows which of
  /// them owns it.
  Optional<String> of(NodeSlot slot) {
    return find(id -> id.slot().equals(slot));
  }

  Optional<String> of(NodeId node) {
    return find(node::equals);
  }

  /// Tries the members' own names first, and then each round of their fallback names.
  private Optional<String> find(Predicate<NodeId> isWanted) {
    return IntStream.range(0, NodeName.MAX_NAMES)
        .mapToObj(collisions ->
            nodes.stream()
                .map(node -> node.afterCollisions(collisions))
                .filter(name -> isWanted.test(NodeId.of(name)))
                .toList())
        .filter(matches -> !matches.isEmpty())
        .findFirst()
        .filter(matches -> matches.size() == 1)
        .map(matches -> matches.getFirst().value());
  }
}
