// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.cluster;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Throwables;
import io.pawl.app.pipeline.Operation;
import io.pawl.domain.access.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.Member;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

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
        context -> context.resume(cluster.memberStatuses().thenCompose(this::compact)));
  }

  private CompletableFuture<List<String>> compact(List<ClusterView.Report> members) {
    return ClusterView.all(members, this::compact)
        .thenApply(
            outcomes -> {
              List<String> failures = outcomes.stream().flatMap(Optional::stream).toList();
              if (!failures.isEmpty()) {
                throw new Fault(Sentinel.COMPACTION_INCOMPLETE, String.join(" ", failures));
              }
              return members.stream().map(report -> report.member().node()).toList();
            });
  }

  /** Completes with a sentence that describes the failure, if there is one. */
  private CompletableFuture<Optional<String>> compact(ClusterView.Report report) {
    String node = report.member().node();
    Optional<String> unreachable = Optional.of(node + " is unreachable.");
    if (report.status().isEmpty()) {
      return completedFuture(unreachable);
    }
    return cluster
        .peers()
        .compact(report.member())
        .thenApply(done -> Optional.<String>empty())
        .exceptionally(
            failure ->
                Throwables.getRootCause(failure) instanceof Fault fault
                    ? Optional.of(
                        "%s failed with %s: %s".formatted(node, fault.sentinel(), fault.detail()))
                    : unreachable);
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
              Member self = cluster.self().get().member();
              checkArgument(self.id().equals(id), "The request is meant for a different member.");
              return context.blocking(
                  () -> {
                    cluster.log().compact();
                    return self.node();
                  });
            })
        .auditOnlyIfDenied();
  }
}
