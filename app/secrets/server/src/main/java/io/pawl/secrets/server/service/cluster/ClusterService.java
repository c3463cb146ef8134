// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.core.internal.replica.cluster.Upgrades;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.List;

/** Authorizes and audits changes to the members, their logs and the cluster version. */
public record ClusterService(ClusterView cluster) {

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

  public Operation<Upgrades.Upgraded> upgrade() {
    return Operation.readThenWrite(
        "cluster.upgrade", Permission.OPERATOR, new Upgrades(cluster)::upgrade);
  }
}
