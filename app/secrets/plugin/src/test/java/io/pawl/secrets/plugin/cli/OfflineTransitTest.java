// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.pawl.app.cli.Output;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the offline commands on the files of a node that stores only a transit key. */
final class OfflineTransitTest {
  @TempDir private static Path home;
  private static Path backup;
  private static Path segment;
  private static Path kek;

  /** Leaves two versions in a backup and in the log. */
  @BeforeAll
  static void createKey() throws IOException {
    backup = home.resolve("backup");
    try (TestNode node = new TestNode(home);
        PawlClient pawl = node.http().pawlClient()) {
      node.engine = "mvstore";
      kek = node.start().kek;
      node.http().send("POST", "/v1/sys/mounts/transit", "{\"type\":\"transit\"}");
      node.http().send("POST", "/v1/transit/keys/orders", "");
      assertThat(node.http().send("POST", "/v1/transit/keys/orders/rotate", "").body())
          .contains("\"latest_version\":2");
      assertThat(pawl.cluster().backup(backup).length()).isPositive();
    }
    segment = TestDirectories.largestFile(home, "log_(inprogress_)?\\d.*");
  }

  private static String run(String... arguments) {
    String[] withKek = {"--kek", kek.toString()};
    Output output = Output.of(ObjectArrays.concat(arguments, withKek, String.class));
    assertThat(output.code()).as(output.err()).isZero();
    return output.out();
  }

  @Test
  void the_nonce_check_finds_the_envelope_of_each_version_in_a_backup_and_in_the_log() {
    String inBackup = run("check-nonces", backup.toString(), "--json");
    String storageKey = inBackup.replaceFirst("(?s).*\"keys\":\\[(.*?)].*", "$1");

    assertThat(storageKey).matches("\\{\"id\":\\d+,\"envelopes\":2}");
    assertThat(run("check-nonces", segment.toString(), "--json")).contains(storageKey);
  }

  @Test
  void the_backup_check_decrypts_each_version() {
    assertThat(run("backup", "check", backup.toString())).contains("0 values, 2 ciphertexts");
  }

  @Test
  void inspect_describes_keys_versions_and_commands() {
    assertThat(run("inspect", backup.toString()))
        .containsPattern("!transit-count: \\{\\d+=\\d+}")
        .containsPattern("!transit-key: .*orders.*latestVersion=2")
        .containsPattern("!transit-version: .*orders.*number=2");
    assertThat(run("inspect", segment.toString()))
        .containsPattern("Create.*orders")
        .containsPattern("Rotate.*orders");
  }
}
