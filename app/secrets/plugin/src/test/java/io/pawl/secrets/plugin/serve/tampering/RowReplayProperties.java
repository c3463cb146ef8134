// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.tampering;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * Deletes and replays rows in the store of a real node. {@code StoreTamperingProperties} tries far
 * more combinations, without a node.
 */
@Tag("faults")
final class RowReplayProperties {

  @Property(tries = 6, shrinking = ShrinkingMode.OFF)
  void a_member_never_serves_an_altered_state(@ForAll Random random) throws IOException {
    Path home = Files.createTempDirectory("pawl-replay");
    try (TestNode node = new TestNode(home)) {
      node.engine = random.nextBoolean() ? "rocksdb" : "mvstore";
      TestHttpClient http = node.start().http();
      String[] token = {"X-Vault-Token", http.createToken("app").token()};
      assertThat(http.put("changed", "old").statusCode()).isEqualTo(204);
      node.stop();
      Map<Bytes, Bytes> earlier = rows(node);
      node.start();
      assertThat(http.put("changed", "new").statusCode()).isEqualTo(204);
      assertThat(http.put("added", "new").statusCode()).isEqualTo(204);
      assertThat(http.send("POST", "/v1/auth/token/revoke-self", "", token).statusCode())
          .isEqualTo(204);
      node.stop();
      tamper(node, earlier, random);

      node.start();

      assertThat(http.get("/v1/values/changed").body()).isEqualTo("new");
      assertThat(http.get("/v1/values/added").body()).isEqualTo("new");
      assertThat(http.send("GET", "/v1/revision", "", token).body()).contains("TOKEN_UNKNOWN");
    } finally {
      TestDirectories.delete(home);
    }
  }

  /** Alters a random share of the rows, from a few to nearly all. */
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
    try (WriterRegistryStore store = node.openRawStore()) {
      store.commit(changes);
    }
  }

  private static Map<Bytes, Bytes> rows(TestNode node) throws IOException {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    try (WriterRegistryStore store = node.openRawStore()) {
      store.scan(Bytes.EMPTY, (key, row) -> rows.put(key, row) == null);
    }
    return rows;
  }
}
