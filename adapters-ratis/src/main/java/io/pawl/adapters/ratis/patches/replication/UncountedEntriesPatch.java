// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.leader.FollowerInfo;

/// Makes the leader count the entries that a follower has committed as replicated.
///
/// A follower rejects entries that it has already committed, and Ratis does not count rejected
/// entries. A node that retries a failed join would therefore never seem to have caught up, unless
/// more entries followed.
final class UncountedEntriesPatch {
  private UncountedEntriesPatch() {}

  /// Raises the follower's match index to the commit index in a rejection. Only a rejection has the
  /// follower's own commit index. A successful reply may echo the leader's, and so cover entries
  /// that the follower has not synced.
  static void onReply(FollowerInfo follower, AppendEntriesReplyProto reply) {
    if (reply.getResult() == AppendResult.INCONSISTENCY) {
      follower.updateMatchIndex(reply.getFollowerCommit());
    }
  }
}
