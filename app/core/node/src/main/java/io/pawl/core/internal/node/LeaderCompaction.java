// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.peers.MemberStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;

/**
 * Has a leader that runs the previous release compact its log before this node joins (ADR 0109).
 * That log may start with entries that this release cannot apply. This node would become a voter
 * once it had stored them, and would then halt, which could cost the cluster its quorum. Not
 * thread-safe.
 */
final class LeaderCompaction {
  /** Each attempt can make the leader write a snapshot. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

  private final NodeResources node;
  private final Set<String> compacted = new HashSet<>();

  private Optional<String> lastFailure = Optional.empty();
  private long retryNanos;

  LeaderCompaction(NodeResources node) {
    this.node = node;
  }

  /** Returns why this node must not join a peer's cluster yet, or empty if it may. Blocks. */
  Optional<String> obstacleToJoining(MemberStatus peer) {
    if (peer.versions().cluster().isAfter(ClusterVersion.MINIMUM)) {
      return Optional.empty();
    }
    Optional<MemberStatus> leader = leaderOf(peer);
    if (leader.isEmpty()) {
      return Optional.of("Waiting for the leader to report which release it runs.");
    }
    boolean hasCheckedItsLog = leader.get().versions().supported().isAfter(ClusterVersion.MINIMUM);
    Member member = leader.get().member();
    return hasCheckedItsLog || compacted.contains(member.id()) ? Optional.empty() : compact(member);
  }

  private Optional<MemberStatus> leaderOf(MemberStatus peer) {
    return node
        .peers()
        .members(peer.member().clientAddress())
        .thenApply(MemberApi.MemberList::members)
        .exceptionally(unreachable -> List.of())
        .join()
        .stream()
        .filter(report -> report.cluster().isPresent())
        .map(MemberApi.MemberReport::toStatus)
        .filter(status -> status.log().role() == MemberRole.LEADER)
        .max(Comparator.comparingLong(status -> status.log().term()));
  }

  private Optional<String> compact(Member leader) {
    if (lastFailure.isPresent() && node.scheduler().nanos() - retryNanos < 0) {
      return lastFailure;
    }
    try {
      var unused = node.peers().compact(leader).join();
      compacted.add(leader.id());
      lastFailure = Optional.empty();
    } catch (CompletionException e) {
      retryNanos = node.scheduler().nanos() + RETRY_DELAY.toNanos();
      String reason = e.getCause() instanceof Fault fault ? fault.sentinel().name() : "no response";
      lastFailure =
          Optional.of(
              ("The leader, %s, runs the previous release and must compact its log before this node"
                      + " joins, but has failed to (%s). Repair or upgrade that member.")
                  .formatted(leader.node(), reason));
    }
    return lastFailure;
  }
}
