// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
final class CompactionTest {
  private static final int ROUNDS = 8;
  private static final int CALLERS = 6;

  @TempDir Path home;

  /// Each starts with a read barrier, while another one commits the configuration again.
  @Test
  void concurrent_compactions_of_a_single_member_all_succeed() {
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll();
      for (int round = 0; round < ROUNDS; round++) {
        Stream.generate(nodes.database(0).async()::compact)
            .limit(CALLERS)
            .toList()
            .forEach(Deadline::join);
      }
    }
  }
}
