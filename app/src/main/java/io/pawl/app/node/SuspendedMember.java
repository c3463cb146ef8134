// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import io.pawl.adapters.ratis.stored.LogSummary;
import io.pawl.app.api.MemberStatus;
import io.pawl.app.server.service.cluster.ClusterView.Report;
import io.pawl.app.server.service.cluster.StandbyService;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.log.LogPosition;
import io.pawl.ports.MemberRole;
import io.pawl.ports.ReplicatedLog;
import io.pawl.ports.error.LogError;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A member that must not run under its id, because its data is a copy or is damaged. It may have
 * forgotten a vote or an entry. Its data stays in place, and can be compared and recovered, until
 * the cluster has accepted a successor.
 *
 * @param role one of the roles of a suspended member
 * @param reason why it is suspended, and what happens next. Anyone may read it
 */
record SuspendedMember(
    NodeResources node, MemberIdentity identity, LogSummary log, MemberRole role, String reason)
    implements StandbyService.StoredMember {

  private static final String REJOINS =
      " It rejoins as a new member once its cluster has a leader. Otherwise, see `pawl recover`.";

  /** Suspends the member in a copied data directory. */
  static SuspendedMember copied(NodeResources node, MemberIdentity identity) {
    return withCompleteLog(
        node,
        identity,
        node.directory().logOf(identity).summarize(),
        "The data directory was copied or has lost its identity, or the advertised Raft address has changed.");
  }

  /** Suspends a member whose votes cannot be trusted, but whose log can, if it is intact. */
  private static SuspendedMember withCompleteLog(
      NodeResources node, MemberIdentity identity, LogSummary log, String reason) {
    if (!log.isIntact()) {
      return withDamage(node, identity, log, LogError.LOG_DAMAGED);
    }
    return new SuspendedMember(
        node,
        identity,
        log,
        MemberRole.COPIED,
        reason + (log.members().size() == 1 ? " To resume, run `pawl recover --yes`." : REJOINS));
  }

  /** Suspends a member that cannot repair itself from its own files. */
  static SuspendedMember damaged(NodeResources node, MemberIdentity identity, Sentinel damage) {
    LogSummary log = node.directory().logOf(identity).summarize();
    return damage == LogError.VOTE_LOST
        ? withCompleteLog(node, identity, log, damage.description())
        : withDamage(node, identity, log, damage);
  }

  private static SuspendedMember withDamage(
      NodeResources node, MemberIdentity identity, LogSummary log, Sentinel damage) {
    boolean hasNoPeers = log.members().size() == 1 || node.addressesOf(log.members()).isEmpty();
    String alone =
        " There is no other member to repair it from. Restore a backup with `pawl init --from` on"
            + " a node with an empty data directory, or salvage what is still readable with `pawl"
            + " recover --force`.";
    return new SuspendedMember(
        node,
        identity,
        log,
        MemberRole.DAMAGED,
        damage.description() + (hasNoPeers ? alone : REJOINS));
  }

  /** Suspends a member whose replacement has not been accepted yet. */
  static SuspendedMember rejoining(NodeResources node, MemberIdentity identity) {
    return new SuspendedMember(
        node,
        identity,
        node.directory().logOf(identity).summarize(),
        MemberRole.REJOINING,
        "This member's data was copied or damaged." + REJOINS);
  }

  SuspendedMember withReason(String newReason) {
    return new SuspendedMember(node, identity, log, role, newReason);
  }

  @Override
  public MemberStatus status() {
    LogPosition last = log.last();
    return node.status(
        identity,
        new ReplicatedLog.Status(role, last.term(), 0, 0, last),
        Optional.empty(),
        0,
        node.directory().version().get(),
        Optional.of(reason));
  }

  @Override
  public CompletableFuture<List<Report>> survey() {
    return Survey.take(node, status(), log.members())
        .thenApply(
            survey -> {
              survey.requireNotRecovered();
              return survey.reports();
            });
  }
}
