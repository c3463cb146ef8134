// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.replica.cluster.Upgrades;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** An application's calls that manage the members. */
public record ClusterCalls(Calls calls) {
  public CompletableFuture<List<Report>> members() {
    return calls.run((replica, attempt) -> replica.cluster().memberStatuses());
  }

  public CompletableFuture<Void> removeMember(String id) {
    return Calls.sequence(
        members(),
        members -> {
          checkArgument(
              members.stream().anyMatch(it -> it.member().id().equals(id)),
              "No member has the id %s. Take one from members().",
              id);
          return calls.run(
              (replica, attempt) -> attempt.changeMembers(() -> replica.cluster().remove(id)));
        });
  }

  /** Has every member write a snapshot and purge its log, and returns their names. */
  public CompletableFuture<List<String>> compact() {
    return calls.runLong(Set.of(), (replica, attempt) -> replica.cluster().compactAll());
  }

  public CompletableFuture<Upgrades.Upgraded> upgrade() {
    return calls.run((replica, attempt) -> new Upgrades(replica.cluster()).upgrade(attempt));
  }
}
