// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node joins a cluster that has compacted its log, so the leader must send it a snapshot.
@Tag("long")
final class LargeSnapshotTest {
  private static final Table<Integer, byte[]> BLOBS = Table.of("blob", Codec.INTEGER, Codec.BYTES);
  private static final int BLOB_COUNT = 32;
  private static final int BLOB_BYTES = 1_000_000;

  @TempDir Path home;

  @Test
  void a_node_joins_under_load_although_a_large_transfer_is_interrupted_twice() throws IOException {
    try (Nodes nodes = new Nodes(home, 2);
        SlowProxy raftPort = new SlowProxy(nodes.raft(1))) {
      Database leader = nodes.start(0).database();
      for (int key = 0; key < BLOB_COUNT; key++) {
        putBlob(leader, key);
      }
      leader.compact();
      CountingCaller load = CountingCaller.start(leader, "load");
      NodeBuilder joiner = nodes.builder(1).advertise(raftPort.address(), nodes.http(1));
      long third = (long) BLOB_COUNT * BLOB_BYTES / 3;

      // The connection breaks during the first transfer.
      raftPort.stallAfter(third);
      nodes.start(1, joiner);
      raftPort.awaitStall();
      load.awaitProgress();
      raftPort.disconnect();

      // The node restarts during the second.
      raftPort.stallAfter(2 * third);
      raftPort.resume();
      raftPort.awaitStall();
      load.awaitProgress();
      raftPort.disconnect();
      nodes.stop(1);
      raftPort.resume();
      nodes.start(1, joiner).awaitReady(TIMEOUT);

      load.awaitProgress();
      for (int key = 0; key < BLOB_COUNT; key++) {
        assertHasBlob(nodes.database(1), key);
      }
      nodes.stop(1);
      assertThat(TestDirectories.listRecursively(nodes.data(1)))
          .as("what the interrupted transfers have left behind")
          .noneMatch(file -> file.getFileName().toString().startsWith("snapshot-"));
    }
  }

  private static void putBlob(Database database, int key) {
    database.withTimeout(TIMEOUT).run(tx -> tx.put(BLOBS, key, blob(key)));
  }

  private static void assertHasBlob(Database database, int key) {
    byte[] stored = database.read(view -> view.get(BLOBS, key)).orElseThrow();
    assertThat(stored).isEqualTo(blob(key));
  }

  private static byte[] blob(int key) {
    byte[] blob = new byte[BLOB_BYTES];
    new Random(key).nextBytes(blob);
    return blob;
  }
}
