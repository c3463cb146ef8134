// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import io.pawl.core.internal.node.lifecycle.MemberIdentity.Fence;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.log.LogSummary;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.peers.MemberStatus.Origin;
import io.pawl.ports.peers.Promise;
import java.util.Optional;

/// A member that must not run under its id. Either it has promised not to, or its data is a copy or
/// is damaged, so that it may have forgotten a vote or an entry. Its data stays in place, available
/// for a recovery, until a cluster has accepted the new member that replaces it.
///
/// The factory methods choose the role and the explanation for each cause.
///
/// @param role one of the roles of a suspended member
/// @param reason why it is suspended, and what happens next. A health check may publish it
/// @param advice what an operator can do about it
public record Suspension(
    MemberIdentity identity, LogSummary log, MemberRole role, String reason, String advice) {
  private static final String REJOINS =
      " It rejoins as a new member once its cluster has a leader.";

  private static final String SUPERSEDED =
      "This member has stopped, because a recovery or a restore has superseded its cluster. Nothing"
          + " was deleted, and it may have writes that the successor lacks. To keep the successor, start this node with the successor's database ID and an"
          + " empty data directory, and keep the old directory. To keep this cluster instead, stop the"
          + " successor's nodes for good, and then recover this one.";

  private static final String CONSIDER_RECOVERY =
      "If the quorum is lost for good, see `pawl recover` or `NodeBuilder.recover`.";

  private static final String RESTORE_OR_SALVAGE =
      "Otherwise, restore a backup with `pawl database restore` or `NodeBuilder.restore` on"
          + " a node with an empty data directory, or salvage what is still readable with `pawl"
          + " recover --force` or `NodeBuilder.forceRecovery`.";

  /// Suspends a member that was not running when its node opened the data directory.
  ///
  /// @param listen the Raft address that the node now advertises
  static Suspension of(
      MemberIdentity self, LogSummary log, String listen, boolean hasConfiguredPeers) {
    MemberIdentity member = self.original();
    if (member.fence().isPresent()) {
      return member.fence().get().equals(Fence.LOST_DATA)
          ? damaged(member, log, ClusterError.MEMBER_LOST_DATA, hasConfiguredPeers)
          : fenced(member, log);
    }
    if (self.predecessor().isPresent()) {
      String reason = "This member's data was copied or damaged.";
      return new Suspension(member, log, MemberRole.REJOINING, reason + REJOINS, CONSIDER_RECOVERY);
    }
    if (member.bootstrapper() && hasNeverRun(log)) {
      String reason =
          "The data directory was copied or moved before its first start, so it cannot resume."
              + " Start the original, or move this directory away and create the database here.";
      return new Suspension(member, log, MemberRole.DAMAGED, reason, RESTORE_OR_SALVAGE);
    }
    if (!log.isIntact()) {
      return damaged(member, log, LogError.LOG_DAMAGED, hasConfiguredPeers);
    }
    boolean hasMoved = !member.listen().equals(listen) && log.members().size() > 1;
    return withCompleteLog(
        member,
        log,
        hasMoved
            ? "The advertised Raft address has changed from %s to %s."
                .formatted(member.listen(), listen)
            : "The data directory was copied, or has lost its identity.");
  }

  /// Whether a first member's log is as it was created: empty, or with only the snapshot of a
  /// restore.
  private static boolean hasNeverRun(LogSummary log) {
    return log.isIntact() && log.members().isEmpty() && log.last().index() <= 1;
  }

  /// Suspends a member that cannot repair itself from its own files.
  static Suspension damaged(
      MemberIdentity member, LogSummary log, Sentinel damage, boolean hasConfiguredPeers) {
    if (damage == LogError.VOTE_LOST) {
      return log.isIntact()
          ? withCompleteLog(member, log, damage.description())
          : damaged(member, log, LogError.LOG_DAMAGED, hasConfiguredPeers);
    }
    // A damaged log may no longer list the members.
    boolean hasPeers = log.members().isEmpty() ? hasConfiguredPeers : log.members().size() > 1;
    String alone =
        " There is no other member to repair it from. If the disk failed only briefly, restart"
            + " this node.";
    return new Suspension(
        member,
        log,
        MemberRole.DAMAGED,
        damage.description() + (hasPeers ? REJOINS : alone),
        hasPeers ? CONSIDER_RECOVERY : RESTORE_OR_SALVAGE);
  }

  /// Suspends a member that has promised to leave its cluster.
  static Suspension fenced(MemberIdentity member, LogSummary log) {
    Fence fence = member.fence().orElseThrow();
    MemberRole role =
        fence.completeLog() && log.isIntact() ? MemberRole.FENCED : MemberRole.DAMAGED;
    if (fence.equals(Fence.SUPERSEDED)) {
      return new Suspension(
          member,
          log,
          role,
          SUPERSEDED,
          "To see the options, run `pawl recover` with every node's address, or see"
              + " `NodeBuilder.recover`.");
    }
    return new Suspension(
        member,
        log,
        role,
        ("This member has left its cluster, for a recovery on %s. It joins the recovered cluster"
                + " unless that was forced.")
            .formatted(String.join(" or ", fence.recoverers())),
        "If the recovery has failed, run `pawl recover` or call `NodeBuilder.recover` again.");
  }

  /// Suspends a member whose votes cannot be trusted, but whose log can.
  private static Suspension withCompleteLog(MemberIdentity member, LogSummary log, String cause) {
    return log.members().size() == 1
        ? new Suspension(
            member,
            log,
            MemberRole.COPIED,
            cause,
            "To resume, run `pawl recover --yes`, or stop the node and call `NodeBuilder.recover`.")
        : new Suspension(member, log, MemberRole.COPIED, cause + REJOINS, CONSIDER_RECOVERY);
  }

  public boolean isSuperseded() {
    return identity.fence().equals(Optional.of(Fence.SUPERSEDED));
  }

  public String explain() {
    return reason + " " + advice;
  }

  /// The end of this member's log, in the form that a cluster recovered from it would report.
  Origin end() {
    return new Origin(identity.cluster(), log.last());
  }

  /// Returns what a fenced member tells the node that recovers its cluster.
  Promise promise() {
    return new Promise(
        identity.id(),
        log.last(),
        role.hasCompleteLog(),
        identity.fence().orElseThrow().recoverers());
  }
}
