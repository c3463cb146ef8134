// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/// Takes the place of Ratis' leader state for one appender, and forwards its calls, with these
/// changes:
///
/// - It reports the follower's replies, which [Leadership] needs to confirm reads, and the
///   appender's death. Ratis exposes neither.
/// - It makes Ratis notice that a joining node has died: see [#checkHealth].
/// - It skips work that serves only Ratis' own clients, which Pawl does not use.
final class PatchedLeaderState implements LeaderState {
  private final LeaderState delegate;
  private final BiConsumer<LogAppender, AppendEntriesReplyProto> onReply;
  private final Consumer<LogAppender> onFailure;

  /// @param onFailure must replace an appender that has died, in place of Ratis
  PatchedLeaderState(
      LeaderState delegate,
      BiConsumer<LogAppender, AppendEntriesReplyProto> onReply,
      Consumer<LogAppender> onFailure) {
    this.delegate = delegate;
    this.onReply = onReply;
    this.onFailure = onFailure;
  }

  @Override
  public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
    delegate.onAppendEntriesReply(appender, reply);
    onReply.accept(appender, reply);
  }

  @Override
  public void restart(LogAppender appender) {
    onFailure.accept(appender);
  }

  /// Omits every member's address and commit index, which only Ratis' own clients would read.
  @Override
  public AppendEntriesRequestProto newAppendEntriesRequestProto(
      FollowerInfo follower,
      List<LogEntryProto> entries,
      @Nullable TermIndex previous,
      long callId) {
    return delegate.newAppendEntriesRequestProto(follower, entries, previous, callId).toBuilder()
        .clearCommitInfos()
        .build();
  }

  /// Also checks the progress of a joining node. Ratis does that only when the node replies or the
  /// leader is idle, so under load a dead node would block all membership changes.
  @Override
  public void checkHealth(FollowerInfo follower) {
    delegate.checkHealth(follower);
    if (delegate.isFollowerBootstrapping(follower)) {
      // Despite its name, this only triggers the progress check for a joining node.
      delegate.onFollowerSuccessAppendEntries(follower);
    }
  }

  @Override
  public boolean onFollowerTerm(FollowerInfo follower, long term) {
    return delegate.onFollowerTerm(follower, term);
  }

  /// Only records the follower's commit index. Ratis would also wake every appender, and update
  /// watch requests, which Pawl does not make.
  @Override
  public void onFollowerCommitIndex(FollowerInfo follower, long index) {
    follower.updateCommitIndex(index);
  }

  @Override
  public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
    delegate.onFollowerSuccessAppendEntries(follower);
  }

  @Override
  public boolean isFollowerBootstrapping(FollowerInfo follower) {
    return delegate.isFollowerBootstrapping(follower);
  }
}
