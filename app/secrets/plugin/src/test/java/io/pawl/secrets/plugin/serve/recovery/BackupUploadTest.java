// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupUploadTest {
  /** Following the link would overwrite a file that only the service user can reach. */
  @Test
  void an_uploaded_backup_is_not_written_through_a_link(@TempDir Path directory)
      throws IOException {
    Path victim = Files.writeString(directory.resolve("victim"), "k");
    try (TestNode node = new TestNode(directory)) {
      node.launch();
      Files.createSymbolicLink(node.data.resolve("pawl.internal/source"), victim);

      String response = node.http().send("PUT", "/v1/cluster/backup?from=0", "upload").body();

      assertThat(response).contains("STORE_UNAVAILABLE");
      assertThat(victim).hasContent("k");
    }
  }
}
