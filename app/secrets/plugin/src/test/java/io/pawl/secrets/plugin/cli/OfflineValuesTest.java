// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.pawl.app.cli.Output;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The core's offline commands decode the secret store's rows and log entries. */
final class OfflineValuesTest {
  private static final String SECRET = "distinctive-plaintext";

  @TempDir private static Path home;
  private static Path data;
  private static Path kek;

  /**
   * Leaves three ciphertexts in a snapshot, and the same three plus a fourth in the log. The four
   * writes and their registration are in five encrypted entries.
   */
  @BeforeAll
  static void populateDataDirectory() throws IOException {
    try (TestNode node = new TestNode(home).start();
        PawlClient pawl = node.http().pawlClient()) {
      data = node.data;
      kek = node.kek;
      pawl.put("secret/app/a", SECRET);
      pawl.put("secret/app/a", SECRET + 2);
      pawl.put("secret/app/b", SECRET);
      assertThat(pawl.cluster().takeSnapshot().index()).isPositive();
      pawl.put("secret/app/c", SECRET);
    }
  }

  @Test
  void the_nonce_check_counts_each_ciphertext_once() throws IOException {
    Output check = withKek("check-nonces", data.toString(), "--json");

    assertThat(check.out()).startsWith("{\"schema\":\"pawl.check-nonces/1\",\"envelopes\":9,");
    assertThat(check.out())
        .endsWith("\"repeated\":0,\"repeated_keystreams\":0,\"repetitions\":[],\"problems\":[]}\n");
    assertThat(check.code()).isZero();
    assertThat(withKek("check-nonces", snapshot().toString()).out()).matches("(?s).*\\d+ +3\n");
  }

  @Test
  void inspect_decodes_snapshots_and_logs_without_revealing_plaintext() throws IOException {
    Output snapshot = withKek("inspect", snapshot().toString());
    Output log = withKek("inspect", segment().toString());

    assertThat(snapshot.out().lines().map(line -> line.replaceFirst(":.*", "")).distinct())
        .containsExactly(
            "!applied",
            "!change",
            "!cluster-version",
            "!count",
            "!encryption",
            "!envelope",
            "!result",
            "!revision",
            "!value",
            "!writers");
    assertThat(log.out()).contains("entry ", "Bootstrap", "name=app/a");
    for (Output each : List.of(snapshot, log)) {
      assertThat(each.code()).isZero();
      assertThat(each.out()).doesNotContain(SECRET).doesNotContain(": Bytes[");
    }
  }

  @Test
  void the_log_contains_no_names() throws IOException {
    assertThat(Files.readString(segment(), StandardCharsets.ISO_8859_1)).doesNotContain("app/");
  }

  private static Output withKek(String... arguments) {
    return Output.of(
        ObjectArrays.concat(arguments, new String[] {"--kek", kek.toString()}, String.class));
  }

  private static Path snapshot() throws IOException {
    return find("snapshot\\.\\d+_\\d+");
  }

  private static Path segment() throws IOException {
    return find("log_(inprogress_)?\\d.*");
  }

  private static Path find(String name) throws IOException {
    return TestDirectories.listRecursively(data).stream()
        .filter(file -> file.getFileName().toString().matches(name))
        .findFirst()
        .orElseThrow();
  }
}
