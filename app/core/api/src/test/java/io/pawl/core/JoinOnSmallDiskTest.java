// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.SmallDisk;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A second member that could not store the data would cost the first one its quorum.
@Tag("faults")
final class JoinOnSmallDiskTest {
  private static final Table<Integer, byte[]> DOCUMENTS =
      Table.of("document", Codec.INTEGER, Codec.BYTES);
  private static final int DATA_MEBIBYTES = 12;

  @TempDir Path home;

  @Test
  void a_node_says_how_much_space_it_lacks_and_joins_once_it_has_that() throws IOException {
    // The snapshot fits, but the store does not.
    try (SmallDisk disk = SmallDisk.mount(home.resolve("n1"), DATA_MEBIBYTES * 3 / 2);
        Nodes nodes = new Nodes(home, 2)) {
      nodes.start(0).awaitReady(Deadline.TIMEOUT);
      Database database = nodes.database(0);
      for (int i = 0; i < DATA_MEBIBYTES; i++) {
        int key = i;
        database.run(tx -> tx.put(DOCUMENTS, key, new byte[1 << 20]));
      }
      database.compact();

      Node second = nodes.start(1, nodes.builder(1).diskReserve(4 << 20));

      String problem = nodes.awaitProblem(1, "MiB more free disk space");
      assertThat(nodes.memberIds(0)).hasSize(1);

      disk.grow(
          Pattern.compile("needs (\\d+) MiB more")
              .matcher(problem)
              .results()
              .mapToLong(match -> Long.parseLong(match.group(1)))
              .findFirst()
              .orElseThrow());

      second.awaitReady(Deadline.TIMEOUT);
      join(Ledger.put(database, "key", "value"));
      assertThat(nodes.memberIds(0)).hasSize(2);
      assertThat(second.health().writesRefused()).isEmpty();
    }
  }
}
