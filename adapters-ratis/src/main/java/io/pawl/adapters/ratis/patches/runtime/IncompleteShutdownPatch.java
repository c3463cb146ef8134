// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/// Closes a Ratis server, and ends the threads that Ratis would leave running.
public final class IncompleteShutdownPatch {
  /// Limits the wait for a thread that a hung disk has blocked.
  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(5);

  private IncompleteShutdownPatch() {}

  public static void close(RaftServer.Division division) throws IOException {
    RaftServer server = division.getRaftServer();
    // Some failed starts leave the server in the state NEW, in which close() releases nothing.
    LifeCycle lifeCycle = (LifeCycle) RatisField.SERVER_LIFE_CYCLE.get(server);
    lifeCycle.compareAndTransition(LifeCycle.State.NEW, LifeCycle.State.STARTING);
    server.close();
    stopLeaderThread(division);
  }

  /// A leader's event thread notices that it has been stopped only after an election timeout. An
  /// interrupt could fail a write to the log, so this must wait until the division is closed.
  ///
  /// If the thread is stepping down, it may still be writing the new term. It must end before the
  /// directory is used again.
  private static void stopLeaderThread(RaftServer.Division division) {
    String name = division.getMemberId() + "-LeaderStateImpl";
    ThreadGroup group = division.getThreadGroup();
    // The count is only an estimate, and enumerate() omits the threads that do not fit.
    Thread[] threads = new Thread[2 * group.activeCount()];
    int count = group.enumerate(threads);
    // The group also has threads of shared pools, if one of the division's threads started them.
    Arrays.stream(threads, 0, count)
        .filter(thread -> thread.getName().equals(name))
        .forEach(thread -> {
          thread.interrupt();
          Uninterruptibles.joinUninterruptibly(thread, JOIN_TIMEOUT);
        });
  }
}
