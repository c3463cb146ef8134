// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.replica.CoreBugs;
import io.pawl.domain.key.Purpose;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with a bug writes backups that are authentic, but whose data is lost. */
@Tag("faults")
final class BackupCheckControlsTest {
  @TempDir Path directory;

  @Test
  void the_check_fails_if_a_value_or_a_transit_key_does_not_decrypt() throws IOException {
    try (TestNode node = new TestNode(directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.engine = "mvstore";
      node.jvmOptions = List.of();
      node.overlay = List.of(CoreBugs.UNREADABLE_REENCRYPTION.compile(directory));
      node.start();

      pawl.put("secret/a", "content");
      assertOnlyRotationFailsTheCheck(pawl, node.kek);

      node.http().send("DELETE", "/v1/values/a?history=true", "");
      node.http().send("POST", "/v1/sys/mounts/transit", "{\"type\":\"transit\"}");
      node.http().send("POST", "/v1/transit/keys/orders", "");
      assertOnlyRotationFailsTheCheck(pawl, node.kek);
    }
  }

  private void assertOnlyRotationFailsTheCheck(PawlClient pawl, Path kek) throws IOException {
    assertThat(checkNewBackup(pawl, kek).out()).contains(" 1 ciphertexts");

    var unused = pawl.rotateKey(Purpose.STORAGE);
    Deadline.await(() -> pawl.keys().leftToReencrypt() == 0);

    Output check = checkNewBackup(pawl, kek);
    assertThat(check.code()).isEqualTo(14);
    assertThat(check.err()).startsWith("INTEGRITY: ");
  }

  private Output checkNewBackup(PawlClient pawl, Path kek) throws IOException {
    Path backup = directory.resolve(UUID.randomUUID() + ".backup");
    var unused = pawl.cluster().backup(backup);
    return Output.of("backup", "check", backup.toString(), "--kek", kek.toString());
  }
}
