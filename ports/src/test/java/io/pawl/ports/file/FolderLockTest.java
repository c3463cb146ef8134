// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Covers locking within one process. {@code StoreFilesContract} covers locking across processes.
 */
final class FolderLockTest {
  private static final String NAME = "lock";

  @TempDir private Path home;

  @Test
  void a_directory_cannot_be_locked_again_until_it_is_released() throws IOException {
    FolderLock held = FolderLock.acquire(home, NAME);

    expectLocked(home);
    expectLocked(home);

    held.close();
    FolderLock.acquire(home, NAME).close();
  }

  @Test
  void the_lock_covers_every_path_to_the_directory() throws IOException {
    Path other = Files.createSymbolicLink(home.resolveSibling(home.getFileName() + "-link"), home);
    try (FolderLock held = FolderLock.acquire(home, NAME)) {
      assertThat(held).isNotNull();
      expectLocked(other);
      expectLocked(home.resolve(".").resolve("..").resolve(String.valueOf(home.getFileName())));
    } finally {
      Files.delete(other);
    }
  }

  @Test
  void a_failed_attempt_does_not_leave_the_directory_locked() throws IOException {
    Path obstacle = Files.createDirectory(home.resolve(NAME));
    assertThatThrownBy(() -> FolderLock.acquire(home, NAME)).isInstanceOf(IOException.class);
    Files.delete(obstacle);

    FolderLock.acquire(home, NAME).close();
  }

  /** A copy of the class in another class loader would share nothing but the file lock. */
  @Test
  void a_lock_held_by_another_class_loader_is_respected() throws IOException {
    try (FileChannel channel =
            FileChannel.open(
                home.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.lock()) {
      assertThat(lock.isValid()).isTrue();
      expectLocked(home);
    }
    FolderLock.acquire(home, NAME).close();
  }

  private static void expectLocked(Path place) {
    assertThatThrownBy(() -> FolderLock.acquire(place, NAME))
        .isInstanceOfSatisfying(
            Fault.class,
            refused -> assertThat(refused.sentinel()).isEqualTo(Sentinel.STORE_LOCKED));
  }
}
