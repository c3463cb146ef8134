// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupSpoolTest {
  private final StoreApplier applier = ScriptedReplica.bootstrapped().replica.applier();

  @Test
  void an_abandoned_backup_is_deleted(@TempDir Path directory) {
    Path file = directory.resolve("backup");
    BackupSpool spool = new BackupSpool(() -> file, applier, () -> new DiskSpace(0, 0));
    String id = spool.write().id();

    spool.discardIfAbandoned(System.nanoTime());
    assertThat(file).exists();

    spool.discardIfAbandoned(System.nanoTime() + Duration.ofMinutes(5).toNanos());
    assertThat(file).doesNotExist();
    assertThatThrownBy(() -> spool.read(id, 0)).hasMessageContaining("has expired");
  }

  /// Otherwise, the KEK could end up wherever the operator keeps backups.
  @Test
  void a_backup_is_not_read_through_a_symlink(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("backup");
    BackupSpool spool = new BackupSpool(() -> file, applier, () -> new DiskSpace(0, 0));
    String id = spool.write().id();
    Files.delete(file);
    Files.createSymbolicLink(file, Files.writeString(directory.resolve("kek"), "secret"));

    assertThatThrownBy(() -> spool.read(id, 0)).hasMessageContaining("NOFOLLOW_LINKS");
  }

  @Test
  void neither_a_download_nor_the_cleanup_waits_for_a_slow_backup(@TempDir Path directory) {
    CompletableFuture<DiskSpace> disk = new CompletableFuture<>();
    BackupSpool spool =
        new BackupSpool(() -> directory.resolve("backup"), applier, () -> Deadline.join(disk));
    var slow = CompletableFuture.supplyAsync(() -> spool.write());
    Deadline.await(() -> disk.getNumberOfDependents() > 0);

    assertThatThrownBy(() -> spool.read("guessed", 0)).hasMessageContaining("BACKUP_UNKNOWN");
    spool.discardIfAbandoned(System.nanoTime());

    disk.complete(new DiskSpace(0, 0));
    assertThat(Deadline.join(slow).length()).isPositive();
  }
}
