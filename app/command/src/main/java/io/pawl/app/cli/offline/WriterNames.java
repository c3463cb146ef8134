// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.ports.log.RaftMember;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the names behind slots and node IDs. Both are hashes of a node's name, so this hashes the
/// names of the members and compares. A thief can do the same, because the membership is not
/// encrypted.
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

  /// After a slot collision, a node registers under a fallback name. This tries the members' own
  /// names first, then their first fallback names, and so on. The first round with any match
  /// decides.
  private Optional<String> find(Predicate<NodeId> isWanted) {
    for (int collisions = 0; collisions < NodeName.MAX_NAMES; collisions++) {
      List<NodeName> matches =
          namesAfter(collisions).filter(name -> isWanted.test(NodeId.of(name))).toList();
      if (!matches.isEmpty()) {
        return matches.size() == 1 ? Optional.of(matches.getFirst().value()) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private Stream<NodeName> namesAfter(int collisions) {
    return nodes.stream().map(node -> node.afterCollisions(collisions));
  }
}
