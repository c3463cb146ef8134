// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What remains in the heap once a member has been closed.
final class ClosedMemberTest {
  /// MVStore keeps a child of the group of whichever thread first starts one of its threads.
  @Test
  void a_library_that_keeps_the_thread_group_does_not_keep_the_member(@TempDir Path directory) {
    Remains remains = runMember(directory);

    try {
      await(() -> {
        System.gc();
        return remains.division().refersTo(null);
      });
    } finally {
      Reference.reachabilityFence(remains);
    }
  }

  private record Remains(ThreadGroup group, Reference<RaftServer.Division> division) {}

  private static Remains runMember(Path directory) {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      RaftServer.Division division = cluster.division("n1");
      return new Remains(division.getThreadGroup(), new WeakReference<>(division));
    }
  }
}
