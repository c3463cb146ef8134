// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import java.io.IOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;

/// Reserves the terms 1, 101, 201 and so on for elections in which a member is alone (ADR 0087).
///
/// A member that was once the only one can be rewound to that time by editing its disk, and then
/// elects itself. If it could do so in the cluster's current term, that term would have two
/// leaders, and Raft could not tell their entries apart.
///
/// A member that is alone therefore leads only in these *solo terms*, and a larger cluster only in
/// the others. When the second member joins, the leader must be [reelected][#reelect].
public final class SoloElectionPatch {
  /// Large enough that an election among several members rarely has to skip a term.
  private static final long SOLO_TERM_INTERVAL = 100;

  private final RaftServer.Division division;
  private final RaftState state;

  public SoloElectionPatch(RaftServer.Division division) {
    this.division = division;
    this.state = new RaftState(division);
  }

  /// Cancels an election that has just started, if a sole member holds it in an unreserved term, or
  /// a larger cluster in a reserved one. It does so by advancing the term: Ratis disregards an
  /// election whose term has passed, and starts another in the next term.
  public void cancelElectionInWrongTerm() throws IOException {
    DivisionInfo info = division.getInfo();
    long term = info.getCurrentTerm();
    if (info.isCandidate() && isSolo(term) != isAlone()) {
      long justBeforeSoloTerm = (term / SOLO_TERM_INTERVAL + 1) * SOLO_TERM_INTERVAL;
      state.advanceTerm(isAlone() ? justBeforeSoloTerm : term + 1);
    }
  }

  /// Makes the first member need the second one's vote, while that member is being added.
  ///
  /// The configuration is then *joint*: it lists both the previous and the new members. Ratis would
  /// let a sole previous member elect itself, so this method drops the previous members, in memory.
  /// That does not change the quorum, which is both members either way.
  public void requireVoteOfSecondMember() throws IOException {
    RaftConfiguration members = division.getRaftConf();
    if (members.getPreviousPeers().size() == 1 && !isAlone()) {
      LogEntryProto.Builder entry =
          LogProtoUtils.toLogEntryProto(members, null, members.getLogEntryIndex()).toBuilder();
      entry.getConfigurationEntryBuilder().clearOldPeers();
      state.adoptConfigurations(List.of(entry.build()));
    }
  }

  /// Returns whether this member was elected alone, and now leads other members.
  public boolean needsReelection() {
    DivisionInfo info = division.getInfo();
    return info.isLeader() && isSolo(info.getCurrentTerm()) && !isAlone();
  }

  /// Starts an election without waiting for a timeout, if one is [needed][#needsReelection].
  public void reelect() {
    synchronized (division) {
      try {
        if (division.getInfo().isAlive() && needsReelection()) {
          state.follow(division.getInfo().getCurrentTerm());
          state.startElection();
        }
      } catch (IOException | RuntimeException e) {
        division.getStateMachine().event().notifyLogFailed(e, null);
      }
    }
  }

  public static boolean isSolo(long term) {
    return term % SOLO_TERM_INTERVAL == 1;
  }

  private boolean isAlone() {
    return division.getRaftConf().getAllPeers().size() == 1;
  }
}
