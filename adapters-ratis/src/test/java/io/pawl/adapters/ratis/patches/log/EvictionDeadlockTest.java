// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import static io.pawl.ports.testkit.Deadline.await;

import io.pawl.adapters.ratis.TestCluster;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EvictionDeadlockTest {
  /// Entries of one MiB, which fill more segments than the cache holds.
  private static final int ENTRIES = 32;

  @Test
  void the_log_closes_even_if_an_eviction_is_due(@TempDir Path directory) {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.append(1);
      PatchedLog patched = (PatchedLog) cluster.division("n1").getRaftLog();
      RaftLogBase log = (RaftLogBase) patched.log;
      Thread closing =
          Thread.ofPlatform()
              .daemon()
              .unstarted(
                  new FutureTask<Void>(() -> {
                    patched.close();
                    return null;
                  }));

      // The lock is fair, so closing gets it before the eviction does.
      try (var _ = log.writeLock()) {
        closing.start();
        await(() -> isWaitingForTheLock(closing));
        overfillCache(log);
      }

      await(() -> !closing.isAlive());
    }
  }

  private static boolean isWaitingForTheLock(Thread thread) {
    return thread.getState() == Thread.State.WAITING
        && Stream.of(thread.getStackTrace()).anyMatch(it -> it.getMethodName().equals("writeLock"));
  }

  private static void overfillCache(RaftLog log) {
    var content =
        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[1 << 20]));
    for (int i = 0; i < ENTRIES; i++) {
      TermIndex last = log.getLastEntryTermIndex();
      log.appendEntry(
          LogEntryProto.newBuilder()
              .setTerm(last.getTerm())
              .setIndex(last.getIndex() + 1)
              .setStateMachineLogEntry(content)
              .build());
    }
  }
}
