// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import java.util.List;
import java.util.function.BiConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Forwards to Ratis' leader state and reports every AppendEntries reply to a listener. {@link
 * Leadership} needs the replies to confirm reads, and Ratis does not expose them.
 *
 * <p>It also makes Ratis notice that a joining node has died. Ratis checks for that only when the
 * node replies or the leader is idle, so under load a dead node blocks all membership changes.
 */
record ObservedLeaderState(
    LeaderState state, BiConsumer<LogAppender, AppendEntriesReplyProto> watcher)
    implements LeaderState {

  @Override
  public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
    state.onAppendEntriesReply(appender, reply);
    watcher.accept(appender, reply);
  }

  @Override
  public void restart(LogAppender appender) {
    state.restart(appender);
  }

  @Override
  public AppendEntriesRequestProto newAppendEntriesRequestProto(
      FollowerInfo follower,
      List<LogEntryProto> entries,
      @Nullable TermIndex previous,
      long callId) {
    return state.newAppendEntriesRequestProto(follower, entries, previous, callId);
  }

  @Override
  public void checkHealth(FollowerInfo follower) {
    state.checkHealth(follower);
    if (state.isFollowerBootstrapping(follower)) {
      // Despite its name, this only triggers the progress check for a joining node.
      state.onFollowerSuccessAppendEntries(follower);
    }
  }

  @Override
  public boolean onFollowerTerm(FollowerInfo follower, long term) {
    return state.onFollowerTerm(follower, term);
  }

  @Override
  public void onFollowerCommitIndex(FollowerInfo follower, long index) {
    state.onFollowerCommitIndex(follower, index);
  }

  @Override
  public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
    state.onFollowerSuccessAppendEntries(follower);
  }

  @Override
  public boolean isFollowerBootstrapping(FollowerInfo follower) {
    return state.isFollowerBootstrapping(follower);
  }
}
