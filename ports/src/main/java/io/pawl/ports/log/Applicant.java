// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.ClusterVersion;
import java.util.List;
import java.util.Optional;

/// A node that asks to [join][LogMembership#join] a cluster, or to be confirmed as a member.
///
/// @param supported the highest cluster version that the node supports. A new node is refused with
///   `RELEASE_TOO_OLD` if the cluster is beyond it, or is being upgraded beyond it
/// @param wasMember whether the node has been a member before. If so, and it has since been
///   removed, it is refused with `MEMBER_REMOVED` instead of being added again
/// @param predecessors the ids of the members that the node ran as before, from the same data
///   directory. These are the only members that it may replace
public record Applicant(
    RaftMember member, ClusterVersion supported, boolean wasMember, List<String> predecessors) {
  public Applicant {
    checkArgument(
        !member.httpAddress().isEmpty(), "Member %s needs an HTTP address to join.", member.id());
    predecessors = List.copyOf(predecessors);
  }

  /// Creates an applicant that replaces no member.
  public Applicant(RaftMember member, ClusterVersion supported, boolean wasMember) {
    this(member, supported, wasMember, List.of());
  }

  /// Returns the refusal for a node whose name a member already has, or empty if that member is one
  /// of the node's predecessors, which it may replace. Without the member's data directory, a node
  /// cannot tell a lost disk from a wrong path, so only an operator may remove the member.
  ///
  /// @param namesake the id of the member that has the node's name
  public static Optional<Fault> refusalToReplace(String namesake, List<String> predecessors) {
    return predecessors.contains(namesake)
        ? Optional.empty()
        : Optional.of(
            LogError.MEMBER_DATA_MISSING.fault(
                "%s is already in the cluster with the member ID %s, but this node does not have that member's data.",
                RaftMember.nodeOf(namesake), namesake));
  }
}
