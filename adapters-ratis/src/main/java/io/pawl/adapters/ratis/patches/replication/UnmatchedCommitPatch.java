// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;

/// Keeps a follower from committing an entry that it has not matched against the leader's log.
///
/// A request normally names the entry before its own, which shows that the two logs match up to
/// there. A request without that previous entry vouches only for its own entries, if it has any. A
/// Ratis follower would commit one more, which may be left over from another leader.
final class UnmatchedCommitPatch {
  private UnmatchedCommitPatch() {}

  /// Caps the commit index of a request that has no previous entry.
  static AppendEntriesRequestProto limitCommit(AppendEntriesRequestProto request) {
    int count = request.getEntriesCount();
    long lastMatched =
        count == 0 ? RaftLog.INVALID_LOG_INDEX : request.getEntries(count - 1).getIndex();
    return request.hasPreviousLog() || request.getLeaderCommit() <= lastMatched
        ? request
        : request.toBuilder().setLeaderCommit(lastMatched).build();
  }
}
