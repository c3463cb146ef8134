// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.function.CheckedSupplier;

/// Makes a server take part in elections as Raft requires: it votes whatever its own configuration
/// says, and stands for election exactly when that configuration includes it.
///
/// A configuration is a server's list of the members. It is out of date whenever the server has
/// missed a membership change. Ratis then refuses to vote, refuses to stand, or shuts down, and a
/// running majority can be left without a leader for good.
public final class StaleConfigurationPatch {
  private final RaftServer.Division division;
  private final RaftState state;

  /// Whether elections are paused, because this server is not in its own configuration.
  private volatile boolean isPaused;

  public StaleConfigurationPatch(RaftServer.Division division) {
    this.division = division;
    this.state = new RaftState(division);
  }

  /// Lets a joining server vote. Ratis leaves it in the state `STARTING`, in which it refuses to.
  /// Must be called once the division has started, and before it receives a request.
  public void start() throws IOException {
    synchronized (division) {
      followConfiguration();
      if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
        state.finishStarting();
      }
    }
  }

  /// Pauses elections if the configuration omits this server, and resumes them if it includes it.
  /// Must be called after every request that may have changed the configuration.
  public void followConfiguration() throws IOException {
    boolean mustPause = !isMember(division.getId());
    if (isPaused == mustPause) {
      return;
    }
    synchronized (division) {
      isPaused = !isMember(division.getId()); // It may have changed before the lock was taken.
      state.setElectionsPaused(isPaused);
      DivisionInfo info = division.getInfo();
      if (info.isCandidate()) {
        // Become a follower again. A candidate that timed out while elections were paused stays
        // idle even after they resume.
        state.follow(info.getCurrentTerm());
      }
    }
  }

  /// Decides a vote.
  ///
  /// @param ratisVote decides instead if the configuration includes both the voter and the
  ///   candidate
  public RequestVoteReplyProto vote(
      RequestVoteRequestProto request,
      CheckedSupplier<RequestVoteReplyProto, IOException> ratisVote)
      throws IOException {
    RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    if (isMember(candidate) && isMember(division.getId())) {
      return ratisVote.get();
    }
    synchronized (division) {
      boolean isGranted = !hasLeaderOtherThan(candidate) && qualifies(candidate, request);
      if (isGranted && !request.getPreVote()) {
        state.follow(request.getCandidateTerm());
        state.voteFor(candidate);
      }
      return VoteReplies.replyTo(request, isGranted, division.getInfo().getCurrentTerm())
          .setLastEntry(state.lastEntry().toProto())
          .build();
    }
  }

  private boolean isMember(RaftPeerId id) {
    return division.getRaftConf().getCurrentPeers().stream()
        .anyMatch(member -> member.getId().equals(id));
  }

  /// Returns whether this server knows a leader other than the candidate. It then refuses to vote,
  /// so that a removed member cannot depose the leader. A leader that requests votes itself must
  /// have stepped down, even if this server's timer has not fired yet.
  private boolean hasLeaderOtherThan(RaftPeerId candidate) {
    DivisionInfo info = division.getInfo();
    RaftPeerId leader = info.getLeaderId();
    return info.isLeader() || (info.isFollower() && leader != null && !leader.equals(candidate));
  }

  /// Raft's two conditions: a log that is at least as up to date, and one vote per term.
  private boolean qualifies(RaftPeerId candidate, RequestVoteRequestProto request)
      throws IOException {
    long term = division.getInfo().getCurrentTerm();
    boolean mayVote =
        request.getPreVote()
            || request.getCandidateTerm() > term
            || (request.getCandidateTerm() == term && !state.hasVotedForOtherThan(candidate));
    return mayVote
        && TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(lastProtectedEntry()) >= 0;
  }

  /// Returns the entry that a candidate's log must reach to get this member's vote. That is
  /// normally this member's last entry.
  ///
  /// A member that is being removed cannot stand for election, so its longer log must not block
  /// other candidates. It therefore disregards the entry that removes it, and all later ones. This
  /// is safe because those entries commit only on a majority of the remaining members, and the
  /// candidate needs a vote from that majority too.
  private TermIndex lastProtectedEntry() throws IOException {
    TermIndex last = state.lastEntry();
    RaftConfiguration members = division.getRaftConf();
    // getPeer also finds the previous members of a joint configuration.
    boolean isBeingRemoved =
        members.getPeer(division.getId()) != null && !isMember(division.getId());
    long removalIndex = members.getLogEntryIndex();
    // Every term starts with a configuration, so the entries around the latest one share its term.
    return isBeingRemoved && removalIndex <= last.getIndex()
        ? TermIndex.valueOf(last.getTerm(), removalIndex - 1)
        : last;
  }
}
