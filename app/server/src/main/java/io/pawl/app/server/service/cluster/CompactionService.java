// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.ports.log.Member;
import io.pawl.ports.peers.ClusterError;
import java.util.List;
import java.util.Optional;

/**
 * Makes every member drop its old log entries and snapshots, so that none of its files depends on a
 * key or KEK that the current state no longer uses.
 */
public record CompactionService(ClusterView cluster) {

  /** Compacts on all members in parallel, and returns their names. */
  public Operation<List<String>> compactAll() {
    return Operation.readThenWrite(
        "compaction",
        Permission.OPERATOR,
        context ->
            context.resume(
                cluster.requireOfAll(
                    ClusterError.COMPACTION_INCOMPLETE,
                    member ->
                        cluster.peers().compact(member).thenApply(done -> Optional.empty()))));
  }

  /**
   * Compacts on this member, once it has applied every acknowledged write. Returns its name.
   *
   * @param id the member that the caller means to reach
   */
  public Operation<String> compactLocally(String id) {
    return Operation.readThenWrite(
            "compaction.local",
            Permission.MEMBER,
            context -> {
              Member self = cluster.requireSelf(id);
              return context.blocking(
                  () -> {
                    cluster.log().compact();
                    return self.node();
                  });
            })
        .auditOnlyIfDenied();
  }
}
