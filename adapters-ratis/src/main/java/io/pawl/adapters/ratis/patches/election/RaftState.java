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

/// The parts of a division's Raft state that Ratis does not expose. Callers of the methods that
/// change it must hold the division's monitor, which is Ratis' server lock.
public final class RaftState {
  private final RaftServer.Division division;
  private final Object state;
  private final Object role;

  public RaftState(RaftServer.Division division) {
    this.division = division;
    this.state = RatisField.SERVER_STATE.get(division);
    this.role = RatisField.ROLE.get(division);
  }

  /// Returns the last entry of the log or the snapshot.
  TermIndex lastEntry() throws IOException {
    return RatisMethod.GET_LAST_ENTRY.call(state) instanceof TermIndex last
        ? last
        : TermIndex.INITIAL_VALUE;
  }

  /// Returns the current term and the vote in it.
  public RaftStorageMetadata vote() throws IOException {
    return RaftStorageMetadata.valueOf(
        division.getInfo().getCurrentTerm(), (RaftPeerId) RatisMethod.GET_VOTED_FOR.call(state));
  }

  /// Whether this member has voted for somebody else in the current term.
  boolean hasVotedForOtherThan(RaftPeerId candidate) throws IOException {
    return RatisMethod.GET_VOTED_FOR.call(state) instanceof RaftPeerId other
        && !other.equals(candidate);
  }

  /// Durably votes for a candidate in the current term.
  void voteFor(RaftPeerId candidate) throws IOException {
    RatisMethod.GRANT_VOTE.call(state, candidate);
    RatisMethod.PERSIST_METADATA.call(state);
  }

  /// Starts the election timer and accepts vote requests, which a starting division refuses.
  void finishStarting() throws IOException {
    RatisMethod.START_AS_PEER.call(division, RaftPeerRole.FOLLOWER);
  }

  /// Becomes a follower, and durably advances to a term if that is later than the current one.
  public void follow(long term) throws IOException {
    RatisMethod.CHANGE_TO_FOLLOWER.call(division, term, false, "election");
  }

  /// Advances to a later term in memory, without a vote in it, and keeps the role.
  void advanceTerm(long term) throws IOException {
    RatisMethod.UPDATE_CURRENT_TERM.call(state, term);
  }

  /// Makes a follower stand for election in the next term, without a pre-vote.
  void startElection() throws IOException {
    RatisMethod.CHANGE_TO_CANDIDATE.call(division, true);
  }

  /// Stops using the fixed, shorter election timeout of a member that has just started.
  void endFirstElection() throws IOException {
    RatisMethod.SET_FIRST_ELECTION.call(division, "slow votes");
  }

  /// Makes the running election hold a pre-vote before each further attempt. In Ratis, an election
  /// that skipped its first pre-vote skips all of them, and could start terms faster than a voter
  /// can store them.
  void requirePreVotes() {
    Object election = ((AtomicReference<?>) RatisField.ELECTION.get(role)).get();
    if (election != null) {
      RatisField.SKIP_PRE_VOTE.set(election, false);
    }
  }

  /// Adopts the configurations among these entries, in memory. They replace any that this member
  /// has at the first entry's index or later.
  public void configure(List<LogEntryProto> entries) throws IOException {
    RatisMethod.UPDATE_CONFIGURATION.call(state, entries);
  }

  /// Replaces a follower's election timer with a new one.
  void restartElectionTimer() throws IOException {
    RatisMethod.SHUTDOWN_FOLLOWER_STATE.call(role);
    RatisMethod.START_FOLLOWER_STATE.call(role, division, "restart");
  }

  /// While elections are paused, a follower that times out becomes an idle candidate.
  void pauseElections(boolean isPaused) throws IOException {
    RatisMethod.SET_LEADER_ELECTION_PAUSE.call(role, isPaused);
  }
}
