// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import io.pawl.campaign.cluster.Machine;
import java.util.List;

/// The members that a fault strikes, by their roles at the start of the round.
enum Target {
  LEADER,
  /// The member that joins or catches up, if there is one.
  FOLLOWER,
  /// A different follower, which suffers the second fault of a round.
  BYSTANDER,
  /// The smallest majority, including the leader and the follower.
  MAJORITY,
  ALL;

  /// Selects this target's members.
  ///
  /// @param members all of them, starting with the leader
  List<Machine> select(List<Machine> members) {
    return switch (this) {
      case LEADER -> members.subList(0, 1);
      case FOLLOWER -> members.subList(1, 2);
      case BYSTANDER -> members.subList(2, 3);
      case MAJORITY -> members.subList(0, members.size() / 2 + 1);
      case ALL -> members;
    };
  }
}
