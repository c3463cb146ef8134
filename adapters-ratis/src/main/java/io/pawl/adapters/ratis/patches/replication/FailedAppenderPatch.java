// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Ratis has two defects in how it replaces an appender that has died. For a joining node, it
/// starts no replacement, and then adds the node as if it had caught up. For a member, it marks the
/// replacement as not caught up, and so removes it when any later join fails.
final class FailedAppenderPatch {
  private FailedAppenderPatch() {}

  /// Replaces an appender, or fails the log. The caller holds the server's lock.
  ///
  /// @param running supplies the follower's running appender, if it has one
  static void replace(
      LeaderState leader, LogAppender failed, Supplier<Optional<LogAppender>> running) {
    boolean isJoining = leader.isFollowerBootstrapping(failed.getFollower());
    leader.restart(failed);
    try {
      if (running.get().isEmpty()) {
        RatisMethod.ADD_AND_START_SENDERS.call(leader, List.of(failed.getFollower().getPeer()));
      }
      if (!isJoining) {
        RatisMethod.CATCH_UP.call(running.get().orElseThrow().getFollower());
      }
    } catch (IOException | RuntimeException e) {
      failed.getServer().getStateMachine().event().notifyLogFailed(e, null);
    }
  }
}
