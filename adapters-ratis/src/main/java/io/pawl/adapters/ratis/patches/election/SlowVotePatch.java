// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import com.google.common.collect.Comparators;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.timing.Timeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.apache.ratis.util.function.CheckedRunnable;
import org.jspecify.annotations.Nullable;

/// Gives voters with slow disks the time to store their votes.
///
/// A candidate [measures][#measure] how long it takes to store its own vote, and assumes that the
/// voters are as slow, or as slow as one whose vote it [missed][#onMissedVote]. If the election
/// timeout is too short for that, this class adds an *extension*, by taking the place of the
/// properties from which Ratis reads its timeouts.
///
/// The extension applies while a candidate waits for votes, and until the winner has applied its
/// first entry. Followers and pre-votes wait for no disk and keep the usual timeout, so a failed
/// leader or the end of a partition is noticed just as soon.
public final class SlowVotePatch implements DivisionProperties {
  /// How many disk writes an election allows time for: a voter's term, its vote, and one more as a
  /// margin.
  private static final int WRITES_PER_ELECTION = 3;

  private final RaftServer.Division division;
  private final DivisionProperties usual;

  /// The extension for the votes that this candidate is about to request.
  private final AtomicLong nextExtensionMillis = new AtomicLong();

  /// The extension for the latest round of requests, which is zero for a pre-vote.
  private volatile long extensionMillis;

  /// When the current write of a vote started, or null if there is none.
  private volatile @Nullable Timestamp storingSince;

  private volatile MissedVote lastMissed = new MissedVote(0, Duration.ZERO);

  private record MissedVote(long term, Duration waited) {}

  private SlowVotePatch(RaftServer.Division division) {
    this.division = division;
    this.usual = division.properties();
  }

  /// Replaces the timeouts of a division that has not started yet.
  public static void install(RaftServer.Division division) {
    RatisField.DIVISION_PROPERTIES.set(division, new SlowVotePatch(division));
  }

  /// Returns empty if the patch is not installed in the division.
  public static Optional<SlowVotePatch> of(RaftServer.Division division) {
    return division.properties() instanceof SlowVotePatch patch
        ? Optional.of(patch)
        : Optional.empty();
  }

  /// Runs the write of a term and vote. On a candidate, the duration of the write determines how
  /// far the election timeout is extended. The caller holds the server's lock.
  public void measure(CheckedRunnable<IOException> write) throws IOException {
    Timestamp start = Timestamp.currentTime();
    storingSince = start;
    try {
      write.run();
      if (division.getInfo().isCandidate()) {
        prepareElection(Duration.ofMillis(start.elapsedTimeMs()));
      }
    } finally {
      storingSince = null;
    }
  }

  /// Records that a member granted a pre-vote, but that its vote did not arrive in time.
  void onMissedVote(long term, Duration waited) {
    lastMissed = new MissedVote(term, waited);
  }

  /// Computes the extension for the votes that this candidate is about to request.
  private void prepareElection(Duration ownWrite) throws IOException {
    RaftState state = new RaftState(division);
    // A missed vote is out of date once a leader has written an entry in that term or a later one.
    boolean hadLeaderSince = state.lastEntry().getTerm() >= lastMissed.term();
    Duration slowest = hadLeaderSince ? ownWrite : Comparators.max(ownWrite, lastMissed.waited());
    Duration needed = Comparators.min(slowest.multipliedBy(WRITES_PER_ELECTION), Timeouts.ELECTION);
    long extension = Math.max(0, needed.toMillis() - usual.minRpcTimeoutMs());
    nextExtensionMillis.set(extension);
    if (extension > 0) {
      state.endFirstElection();
    }
    state.requirePreVotes();
  }

  /// Refuses a pre-vote that would disrupt an election which is only waiting for a disk. The reply
  /// echoes the candidate's term. A later term would make the candidate write to its disk, and so
  /// delay its vote in the current election. Never blocks.
  public Optional<RequestVoteReplyProto> refuseIfDisruptive(RequestVoteRequestProto request) {
    if (!request.getPreVote() || !isElectionWaitingForDisk()) {
      return Optional.empty();
    }
    return Optional.of(
        VoteReplies.replyTo(request, /* isGranted= */ false, request.getCandidateTerm()).build());
  }

  /// Whether this member is storing a vote, or waiting for slow voters.
  private boolean isElectionWaitingForDisk() {
    return storingSince != null || (division.getInfo().isCandidate() && extensionMillis > 0);
  }

  /// Whether a vote is taking longer to store than on any disk that can serve writes.
  public boolean isWriteOverdue() {
    Timestamp start = storingSince;
    return start != null && start.elapsedTimeMs() > Timeouts.VOTE.toMillis();
  }

  /// Returns the minimum election timeout, and updates the extension as a side effect, because
  /// Ratis has no other hook at the start of a round of vote requests.
  ///
  /// A candidate calls this once per round, before [#maxRpcTimeout]. On a candidate, this method
  /// activates the round's extension. On a follower, which calls it to set its timer, it clears the
  /// extension. A leftover extension would make the member refuse pre-votes the next time that it
  /// is a candidate.
  @Override
  public TimeDuration minRpcTimeout() {
    if (division.getInfo().isFollower()) {
      nextExtensionMillis.set(0);
      extensionMillis = 0;
    }
    if (!division.getInfo().isCandidate()) {
      return usual.minRpcTimeout();
    }
    extensionMillis = nextExtensionMillis.getAndSet(0);
    return extend(usual.minRpcTimeout());
  }

  /// A leader steps down after this time without replies. At the start of a term, followers do not
  /// reply while they store the term or truncate their logs.
  @Override
  public TimeDuration maxRpcTimeout() {
    DivisionInfo info = division.getInfo();
    boolean isStartingTerm = info.isCandidate() || (info.isLeader() && !info.isLeaderReady());
    return isStartingTerm ? extend(usual.maxRpcTimeout()) : usual.maxRpcTimeout();
  }

  private TimeDuration extend(TimeDuration timeout) {
    return timeout.add(extensionMillis, TimeUnit.MILLISECONDS);
  }

  @Override
  public TimeDuration rpcSleepTime() {
    return usual.rpcSleepTime();
  }

  @Override
  public TimeDuration rpcSlownessTimeout() {
    return usual.rpcSlownessTimeout();
  }
}
