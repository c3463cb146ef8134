// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import io.pawl.adapters.ratis.timing.SharedTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Replaces an appender that has died. An appender is the leader's thread that replicates to one
/// follower.
///
/// Ratis' own replacement has two defects. For a joining node, it starts no new appender, and then
/// adds the node as if it had caught up. For a member, it marks the new appender as not caught up,
/// and so removes it when any later join fails.
final class FailedAppenderPatch {
  /// Keeps an appender that fails at once from spinning.
  private static final Executor AFTER_RESTART_DELAY = SharedTimer.after(Duration.ofMillis(50));

  private FailedAppenderPatch() {}

  /// Replaces an appender, or fails the log. It does so on another thread, because Ratis may be
  /// waiting for the appender's thread under the server's lock.
  ///
  /// @param registered supplies the follower's current appender, if it has one
  static void replaceLater(
      LeaderState leader, LogAppender failed, Supplier<Optional<LogAppender>> registered) {
    AFTER_RESTART_DELAY.execute(() -> {
      synchronized (failed.getServer()) {
        // Ratis has stopped the appender if the term, the join or the membership has ended.
        boolean isStillNeeded = registered.get().equals(Optional.of(failed));
        if (isStillNeeded) {
          replace(leader, failed, registered);
        }
      }
    });
  }

  /// Lets Ratis replace the appender, and then corrects both defects.
  private static void replace(
      LeaderState leader, LogAppender failed, Supplier<Optional<LogAppender>> registered) {
    boolean isJoining = leader.isFollowerBootstrapping(failed.getFollower());
    leader.restart(failed);
    try {
      if (registered.get().isEmpty()) {
        RatisMethod.ADD_AND_START_SENDERS.call(leader, List.of(failed.getFollower().getPeer()));
      }
      if (!isJoining) {
        RatisMethod.CATCH_UP.call(registered.get().orElseThrow().getFollower());
      }
    } catch (IOException | RuntimeException e) {
      failed.getServer().getStateMachine().event().notifyLogFailed(e, null);
    }
  }
}
