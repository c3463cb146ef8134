// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import io.pawl.adapters.ratis.patches.transport.DeadConnectionPatch;
import io.pawl.adapters.ratis.timing.SharedTimer;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.apache.ratis.server.leader.LogAppender;

/// Reconnects to a follower that has stopped responding. It runs on a timer, because a dead
/// connection can block the thread of the follower's appender.
final class ConnectionWatchdog {
  private static final long TIMEOUTS_BEFORE_RECONNECT = 5;
  private static final Executor AFTER_A_SECOND = SharedTimer.after(Duration.ofSeconds(1));

  private final LogAppender appender;
  private final SlowLinkPatch slowLink;
  private final DeadConnectionPatch deadConnection;
  private final long maxSilenceMillis;

  ConnectionWatchdog(
      LogAppender appender,
      SlowLinkPatch slowLink,
      DeadConnectionPatch deadConnection,
      long replyTimeoutMillis) {
    this.appender = appender;
    this.slowLink = slowLink;
    this.deadConnection = deadConnection;
    this.maxSilenceMillis = TIMEOUTS_BEFORE_RECONNECT * replyTimeoutMillis;
  }

  /// Checks the connection now, and then once a second until the appender stops.
  void watch() {
    if (appender.isRunning()) {
      reconnectIfUnresponsive();
      AFTER_A_SECOND.execute(this::watch);
    }
  }

  private void reconnectIfUnresponsive() {
    long silenceMillis = appender.getFollower().getLastRpcResponseTime().elapsedTimeMs();
    if (silenceMillis > maxSilenceMillis) {
      deadConnection.reconnect(appender.getFollowerId());
      return;
    }
    // Heartbeats have a connection of their own. The follower may therefore reply to them although
    // the connection for entries is dead.
    if (slowLink.expireIfOverdue(System.nanoTime())) {
      deadConnection.reconnect(appender.getFollowerId());
    }
  }
}
