// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.infra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.server.ScriptedFollower;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupSpoolTest {
  @Test
  void an_abandoned_backup_is_deleted(@TempDir Path directory) {
    Path file = directory.resolve("backup");
    BackupSpool spool = new BackupSpool(file, new ScriptedFollower().leader);
    String id = spool.write().id();

    spool.discardIfAbandoned(System.nanoTime());
    assertThat(file).exists();

    spool.discardIfAbandoned(System.nanoTime() + Duration.ofMinutes(5).toNanos());
    assertThat(file).doesNotExist();
    assertThatThrownBy(() -> spool.read(id, 0)).hasMessageContaining("has expired");
  }

  /** Otherwise, the KEK could end up wherever the operator keeps backups. */
  @Test
  void a_backup_is_not_read_through_a_symlink(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("backup");
    BackupSpool spool = new BackupSpool(file, new ScriptedFollower().leader);
    String id = spool.write().id();
    Files.delete(file);
    Files.createSymbolicLink(file, Files.writeString(directory.resolve("kek"), "secret"));

    assertThatThrownBy(() -> spool.read(id, 0)).hasMessageContaining("NOFOLLOW_LINKS");
  }
}
