// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Covers locking within one process. `StoreFilesContract` covers locking across processes.
final class DirectoryLockTest {
  private static final String NAME = "lock";

  @TempDir private Path directory;

  @Test
  void a_directory_cannot_be_locked_again_until_it_is_released() throws IOException {
    DirectoryLock lock = DirectoryLock.acquire(directory, NAME);

    assertLocked(directory);
    assertLocked(directory);

    lock.close();
    DirectoryLock.acquire(directory, NAME).close();
  }

  /// Otherwise, the next attempt would open the file and close it, which releases the file lock.
  @Test
  void closing_a_lock_again_leaves_its_successor_locked() throws IOException {
    DirectoryLock first = DirectoryLock.acquire(directory, NAME);
    first.close();

    try (DirectoryLock _ = DirectoryLock.acquire(directory, NAME)) {
      first.close();

      assertThatThrownBy(() -> DirectoryLock.acquire(directory, NAME))
          .hasMessageContaining("is locked by this process");
    }
  }

  @Test
  void the_lock_covers_every_path_to_the_directory() throws IOException {
    Path other =
        Files.createSymbolicLink(
            directory.resolveSibling(directory.getFileName() + "-link"), directory);
    try (DirectoryLock lock = DirectoryLock.acquire(directory, NAME)) {
      assertThat(lock).isNotNull();
      assertLocked(other);
      assertLocked(
          directory.resolve(".").resolve("..").resolve(String.valueOf(directory.getFileName())));
    } finally {
      Files.delete(other);
    }
  }

  @Test
  void a_lock_is_not_in_place_once_its_file_or_its_directory_is_replaced() throws IOException {
    Path store = Files.createDirectory(directory.resolve("store"));
    try (DirectoryLock lock = DirectoryLock.acquire(store, NAME)) {
      assertThat(lock.isInPlace()).isTrue();

      Path lockFile = Files.move(store.resolve(NAME), directory.resolve(NAME));
      assertThat(lock.isInPlace()).isFalse();

      Files.move(store, directory.resolve("moved"));
      Files.move(lockFile, Files.createDirectory(store).resolve(NAME));
      assertThat(lock.isInPlace()).isFalse();
    }
  }

  @Test
  void a_failed_attempt_does_not_leave_the_directory_locked() throws IOException {
    Path obstacle = Files.createDirectory(directory.resolve(NAME));
    assertThatThrownBy(() -> DirectoryLock.acquire(directory, NAME))
        .isInstanceOf(IOException.class);
    Files.delete(obstacle);

    DirectoryLock.acquire(directory, NAME).close();
  }

  /// A copy of the class in another class loader would share nothing but the file lock.
  @Test
  void a_lock_held_by_another_class_loader_is_respected() throws IOException {
    try (FileChannel channel =
            FileChannel.open(
                directory.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.lock()) {
      assertThat(lock.isValid()).isTrue();
      assertLocked(directory);
    }
    DirectoryLock.acquire(directory, NAME).close();
  }

  private static void assertLocked(Path path) {
    assertThatThrownBy(() -> DirectoryLock.acquire(path, NAME))
        .isInstanceOfSatisfying(
            Fault.class,
            refused -> assertThat(refused.sentinel()).isEqualTo(StoreError.STORE_LOCKED));
  }

  @Test
  void a_symbolic_link_in_place_of_the_lock_file_is_not_followed(@TempDir Path home)
      throws IOException {
    Path target = home.resolve("elsewhere");
    Files.createSymbolicLink(home.resolve("lock"), target);

    assertThatThrownBy(() -> DirectoryLock.acquire(home, "lock")).isInstanceOf(IOException.class);
    assertThat(target).doesNotExist();
  }
}
