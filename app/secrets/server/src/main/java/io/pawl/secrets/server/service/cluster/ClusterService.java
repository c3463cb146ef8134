// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.core.internal.replica.cluster.Upgrades;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.ports.log.Member;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.List;

/** Authorizes and audits changes to the members, their logs and the cluster version. */
public record ClusterService(ClusterView cluster) {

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
                context -> context.resume(cluster.join(node, claimed, supported, wasMember)))
            .withResources(node.id());
    return wasMember ? step.auditOnlyIfDenied() : step;
  }

  /** Removes a member, which may be down. Returns the current revision. */
  public Operation<Long> remove(String id) {
    return Operation.readThenWrite(
            "member.remove",
            Permission.OPERATOR,
            context -> {
              long revision = context.state().revision();
              return context.stepOutsideLog(cluster.remove(id)).thenApply(removed -> revision);
            })
        .withResources(id);
  }

  public Operation<List<String>> compactAll() {
    return Operation.readThenWrite(
        "compaction", Permission.OPERATOR, context -> context.resume(cluster.compactAll()));
  }

  public Operation<String> compactLocally(String id) {
    return Operation.readThenWrite(
            "compaction.local",
            Permission.MEMBER,
            context -> context.blocking(() -> cluster.compactLocally(id)))
        .auditOnlyIfDenied();
  }

  public Operation<Upgrades.Upgraded> upgrade() {
    return Operation.readThenWrite(
        "cluster.upgrade", Permission.OPERATOR, new Upgrades(cluster)::upgrade);
  }
}
