// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.ports.log.LogError;
import io.pawl.ports.log.LogMembership;
import io.pawl.ports.log.Member;

/** Adds and removes members. The log relays each step to the leader. */
public record MembershipService(ClusterId cluster, LogMembership log) {

  /**
   * Takes one step towards making a node a member. Nodes call this until it succeeds, and then
   * periodically to learn whether they have been removed.
   *
   * @param claimed the cluster that the node believes it belongs to
   * @return the last log entry that the node has acknowledged
   */
  public Operation<Long> join(
      Member node, String claimed, ClusterVersion supported, boolean wasMember) {
    Operation<Long> step =
        Operation.localWrite(
                "member.join",
                new Permission.Join(node.name()),
                context -> {
                  if (!claimed.equals(cluster.toString())) {
                    throw LogError.STATE_MISMATCH.fault(
                        "%s belongs to cluster %s, not %s.", node.id(), claimed, cluster);
                  }
                  return context.resume(log.join(node, supported, wasMember));
                })
            .withResources(node.id());
    return wasMember ? step.auditOnlyIfDenied() : step;
  }

  /** Removes a member, which may be down. Returns the current revision. */
  public Operation<Long> remove(String id) {
    return Operation.readThenWrite(
            "member.remove",
            Permission.OPERATOR,
            context -> {
              checkArgument(
                  log.members().stream().noneMatch(member -> member.node().equals(id)),
                  "%s is a node name. Use the member's id instead.",
                  id);
              long revision = context.state().revision();
              return context.stepOutsideLog(log.remove(id)).thenApply(removed -> revision);
            })
        .withResources(id);
  }
}
