// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.corruption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.google.common.net.UrlEscapers;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No request may pass for damage to a member's files. Repairs are limited, so a client that could
 * trigger one could suspend every member for good. Without TLS, every request here is authorized.
 */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class SpuriousRepairTest {
  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void setUp() {
    node = new TestNode(directory);
  }

  @AfterEach
  void close() {
    node.close();
  }

  /** A repair restarts the member, which is unready until it has been elected in a new term. */
  private void assertNotRepairedSince(MemberApi.MemberReport before) {
    assertThat(node.http().notReadyReason()).isEmpty();
    assertThat(node.http().status().term()).isEqualTo(before.term());
  }

  private static List<String> keys(OrderedBytes store) {
    List<String> keys = new ArrayList<>();
    store.scan(Bytes.EMPTY, (key, row) -> keys.add(new String(key.toArray(), ISO_8859_1)));
    return keys;
  }

  /**
   * One of these rows holds the store's wrapped key, and would fail authentication if it were read.
   */
  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void no_route_triggers_a_repair_when_given_the_key_of_an_internal_row(String engine)
      throws IOException {
    node.engine = engine;
    node.start().stop();
    List<String> names = new ArrayList<>(List.of("", "\0", "\uffff", "x".repeat(2000)));
    try (WriterRegistryStore store = node.openRawStore()) {
      keys(store).stream()
          .map(key -> key.replaceFirst("(?s)\\|.*", "|"))
          .distinct()
          .forEach(names::add);
    }
    assertThat(names).contains("!!key");
    MemberApi.MemberReport before = node.start().http().status();

    for (String line : Resources.readLines(Resources.getResource("routes.txt"), UTF_8)) {
      if (!line.isBlank() && !line.startsWith("#")) {
        List<String> route = Splitter.on('|').trimResults().splitToList(line);
        for (String name : names) {
          send(route.get(0).replaceFirst(" .*", ""), route.get(5), route.get(6), name);
        }
        assertNotRepairedSince(before);
      }
    }
  }

  /** Sends a route's sample request, with a name in place of its resource and as its cursor. */
  private void send(String method, String target, String body, String name) throws IOException {
    String escaped = UrlEscapers.urlFormParameterEscaper().escape(name);
    String cursor = (target.contains("?") ? "&after=" : "?after=") + escaped;
    String hostile = target.replaceFirst("\\b(app/a|app/?|x)(?=\\?|$)", escaped);
    var unused =
        node.http()
            .open(
                method,
                target.startsWith("/v1/changes") ? hostile : hostile + cursor,
                body.replace("app/a", name));
  }

  /** A bug could write such a row on every member, so a repair would not help. */
  @ParameterizedTest
  @CsvSource({"!value|, MALFORMED", "!envelope|, ENVELOPE_MALFORMED"})
  void reading_an_authentic_row_that_cannot_be_decoded_triggers_no_repair(
      String prefix, String error) throws IOException {
    assertThat(node.start().http().put("a", "content").statusCode()).isEqualTo(204);
    ClusterId cluster = node.clusterId();
    node.stop();
    try (LocalStore store = node.openStore(cluster)) {
      String key = keys(store).stream().filter(it -> it.startsWith(prefix)).findAny().orElseThrow();
      store.commit(Map.of(Bytes.wrap(key.getBytes(ISO_8859_1)), Optional.of(Bytes.ofHex("ff"))));
    }
    MemberApi.MemberReport before = node.start().http().status();

    assertThat(node.http().get("/v1/values/a").body()).contains(error);

    assertNotRepairedSince(before);
  }

  @Test
  void restoring_a_malformed_backup_does_not_suspend_the_node() {
    node.launch();
    var unused = node.http().send("PUT", "/v1/cluster/backup?from=0", "not a backup");

    assertThat(node.http().send("POST", "/v1/cluster?from=backup", "").body())
        .contains("SNAPSHOT_MALFORMED");

    assertThat(node.http().notReadyReason()).contains("NOT_INITIALIZED");
  }
}
