// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/// Deletes and replays the engine's rows, which are mostly pages, in the store of a real node.
@Tag("faults")
final class RowReplayProperties {

  @Property(tries = 6, shrinking = ShrinkingMode.OFF)
  void a_member_never_serves_an_altered_state(@ForAll Random random) throws IOException {
    Path home = Files.createTempDirectory("pawl-replay");
    try (TestCluster single = new TestCluster(home, random.nextBoolean() ? "rocksdb" : "mvstore")) {
      TestNode node = single.node(0);
      node.put("changed", "old");
      node.put("removed", "old");
      node.stop();
      Map<Bytes, Bytes> earlier = rows(node);
      node.start();
      node.put("changed", "new");
      node.put("added", "new");
      node.embedded().database().run(tx -> tx.remove(Ledger.ENTRIES, "removed"));
      node.stop();
      tamper(node, earlier, random);

      node.start();

      assertThat(node.get("changed")).isEqualTo("new");
      assertThat(node.get("added")).isEqualTo("new");
      assertThat(node.keys()).containsExactly("added", "changed");
    } finally {
      TestDirectories.delete(home);
    }
  }

  /// Alters a random share of the rows, from a few to nearly all.
  private static void tamper(TestNode node, Map<Bytes, Bytes> earlier, Random random)
      throws IOException {
    TreeSet<Bytes> keys = new TreeSet<>(rows(node).keySet());
    keys.addAll(earlier.keySet());
    double share = random.nextDouble();
    double deletions = random.nextBoolean() ? 0 : random.nextDouble();
    Map<Bytes, Optional<Bytes>> changes = new HashMap<>();
    for (Bytes key : keys) {
      if (random.nextDouble() < share) {
        boolean isDeleted = random.nextDouble() < deletions;
        changes.put(key, isDeleted ? Optional.empty() : Optional.ofNullable(earlier.get(key)));
      }
    }
    try (WriterRegistryStore store = StoreFiles.openRaw(node)) {
      store.commit(changes);
    }
  }

  private static Map<Bytes, Bytes> rows(TestNode node) throws IOException {
    try (WriterRegistryStore store = StoreFiles.openRaw(node)) {
      return TestStates.rows(store);
    }
  }
}
