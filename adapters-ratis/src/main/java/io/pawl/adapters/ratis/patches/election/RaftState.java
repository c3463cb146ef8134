// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/// Reflective access to the Raft state that Ratis does not expose: the term, the vote, the role and
/// the configuration. It keeps no state of its own. Callers of the methods that change something
/// must hold the division's monitor, which is Ratis' server lock.
public final class RaftState {
  private final RaftServer.Division division;
  private final Object serverState;
  private final Object roleInfo;

  public RaftState(RaftServer.Division division) {
    this.division = division;
    this.serverState = RatisField.SERVER_STATE.get(division);
    this.roleInfo = RatisField.ROLE.get(division);
  }

  /// Returns the last entry of the log or the snapshot.
  TermIndex lastEntry() throws IOException {
    return RatisMethod.GET_LAST_ENTRY.call(serverState) instanceof TermIndex last
        ? last
        : TermIndex.INITIAL_VALUE;
  }

  /// Returns the current term and the vote in it.
  public RaftStorageMetadata termAndVote() throws IOException {
    return RaftStorageMetadata.valueOf(
        division.getInfo().getCurrentTerm(),
        (RaftPeerId) RatisMethod.GET_VOTED_FOR.call(serverState));
  }

  /// Whether this member has voted for somebody else in the current term.
  boolean hasVotedForOtherThan(RaftPeerId candidate) throws IOException {
    return RatisMethod.GET_VOTED_FOR.call(serverState) instanceof RaftPeerId other
        && !other.equals(candidate);
  }

  /// Durably votes for a candidate in the current term.
  void voteFor(RaftPeerId candidate) throws IOException {
    RatisMethod.GRANT_VOTE.call(serverState, candidate);
    RatisMethod.PERSIST_METADATA.call(serverState);
  }

  /// Starts the election timer and accepts vote requests, which a starting division refuses.
  void finishStarting() throws IOException {
    RatisMethod.START_AS_PEER.call(division, RaftPeerRole.FOLLOWER);
  }

  /// Becomes a follower, and durably advances to a term if that is later than the current one.
  public void follow(long term) throws IOException {
    RatisMethod.CHANGE_TO_FOLLOWER.call(
        division, term, /* allowListener */ false, /* reason */ "election");
  }

  /// Advances to a later term in memory, without a vote in it, and keeps the role.
  void advanceTerm(long term) throws IOException {
    RatisMethod.UPDATE_CURRENT_TERM.call(serverState, term);
  }

  /// Makes a follower stand for election in the next term, without a pre-vote.
  void startElection() throws IOException {
    RatisMethod.CHANGE_TO_CANDIDATE.call(division, /* skipPreVote */ true);
  }

  /// Stops using the fixed, shorter election timeout of a member that has just started.
  void endFirstElection() throws IOException {
    RatisMethod.SET_FIRST_ELECTION.call(division, /* reason */ "slow votes");
  }

  /// Makes the running election hold a pre-vote before each further attempt. In Ratis, an election
  /// that skipped its first pre-vote skips all of them, and could start terms faster than a voter
  /// can store them.
  void requirePreVotes() {
    Object election = ((AtomicReference<?>) RatisField.ELECTION.get(roleInfo)).get();
    if (election != null) {
      RatisField.SKIP_PRE_VOTE.set(election, false);
    }
  }

  /// Adopts the configurations among these entries, in memory. They replace any that this member
  /// has at the first entry's index or later.
  public void adoptConfigurations(List<LogEntryProto> entries) throws IOException {
    RatisMethod.UPDATE_CONFIGURATION.call(serverState, entries);
  }

  /// Replaces a follower's election timer with a new one.
  void restartElectionTimer() throws IOException {
    RatisMethod.SHUTDOWN_FOLLOWER_STATE.call(roleInfo);
    RatisMethod.START_FOLLOWER_STATE.call(roleInfo, division, /* reason */ "restart");
  }

  /// Pauses or resumes elections. While they are paused, a follower that times out becomes an idle
  /// candidate.
  void setElectionsPaused(boolean isPaused) throws IOException {
    RatisMethod.SET_LEADER_ELECTION_PAUSE.call(roleInfo, isPaused);
  }
}
