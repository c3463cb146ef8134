// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.patches.election.RaftState;
import io.pawl.adapters.ratis.patches.election.SoloElectionPatch;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.support.FileIdentity;
import java.io.IOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads and writes the term and the vote in place of Ratis. On a full disk, Ratis would replace
/// their file with an empty one, and continue in a term that it had not stored.
final class LostVotePatch {
  private static final Logger LOG = LoggerFactory.getLogger(LostVotePatch.class);

  /// How far the term may be ahead of the last entry. A century of failed elections stays below
  /// this, and it is far from overflowing.
  private static final long MAX_TERMS_WITHOUT_ENTRY = 1L << 33;

  private final RaftServer.Division division;
  private final FileIdentity directory;

  /// The latest term and vote that this process has written.
  private volatile RaftStorageMetadata durableVote = RaftStorageMetadata.getDefault();

  LostVotePatch(RaftServer.Division division, FileIdentity directory) {
    this.division = division;
    this.directory = directory;
  }

  /// Returns whether the current term is stored. No entry may be appended until it is.
  boolean isTermDurable() {
    return durableVote.getTerm() >= division.getInfo().getCurrentTerm();
  }

  /// Reads the term and vote, and rejects an implausible term. Their file is not authenticated, but
  /// the last entry is.
  ///
  /// A term that is far ahead of the last entry may be forged. Every other member would adopt it,
  /// and no election could succeed once their terms had overflowed. A term that is behind the last
  /// entry means that a later vote was lost.
  RaftStorageMetadata read(RaftLog log) throws IOException {
    RaftStorageMetadata vote = log.loadMetadata();
    TermIndex lastInLog = log.getLastEntryTermIndex();
    TermIndex lastEntry =
        lastInLog == null ? division.getStateMachine().getLastAppliedTermIndex() : lastInLog;
    // A new member has no entries, or only a restored backup at index 1. It may have seen no
    // election yet, so its term may be behind that of the backup.
    boolean isNewMember = lastInLog == null && lastEntry.getIndex() <= 1;
    boolean isRolledBack = !isNewMember && vote.getTerm() < lastEntry.getTerm();
    boolean isTooFarAhead = vote.getTerm() > lastEntry.getTerm() + MAX_TERMS_WITHOUT_ENTRY;
    if (isRolledBack || isTooFarAhead) {
      throw LogError.VOTE_LOST.fault(
          "The stored term %s is corrupt: the last entry is from term %s.",
          vote.getTerm(), lastEntry.getTerm());
    }
    return vote;
  }

  /// Writes the current term and vote, rather than those that Ratis passes. A candidate does not
  /// hold the server's lock, and could otherwise overwrite a later vote with its own.
  RaftStorageMetadata write() throws IOException {
    synchronized (division) {
      // A candidate stores its new term before it requests votes, so every election passes here.
      new SoloElectionPatch(division).cancelElectionInWrongTerm();
      RaftStorageMetadata vote = new RaftState(division).termAndVote();
      if (vote.equals(durableVote)) {
        return vote; // The candidate has resent its request.
      }
      try {
        LOG.debug("{}: storing the vote {}", division.getId(), vote);
        directory.requireInPlace();
        StoredLog.of(division).voteFile().write(vote);
      } catch (IOException e) {
        division.getStateMachine().event().notifyLogFailed(e, null);
        throw e;
      }
      durableVote = vote;
      return vote;
    }
  }
}
