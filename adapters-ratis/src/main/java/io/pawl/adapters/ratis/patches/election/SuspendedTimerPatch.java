// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import java.io.IOException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/// Restarts a follower's election timer after a snapshot transfer.
///
/// Ratis suspends the timer while a leader's request is outstanding. Two kinds of request stay
/// outstanding forever: a rejected chunk, and an append that a snapshot has replaced. The follower
/// would then never stand for election.
public final class SuspendedTimerPatch {
  private SuspendedTimerPatch() {}

  /// Must be called when a transfer ends or fails. Does nothing unless this member still follows
  /// the leader that sent the snapshot.
  public static void restart(RaftServer.Division division, long leaderTerm) throws IOException {
    synchronized (division) {
      DivisionInfo info = division.getInfo();
      if (info.isAlive() && info.isFollower() && info.getCurrentTerm() == leaderTerm) {
        new RaftState(division).restartElectionTimer();
      }
    }
  }
}
