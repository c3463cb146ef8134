// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DurableFileTest {
  @TempDir private Path directory;
  private Path file = Path.of("file");

  @BeforeEach
  void setFile() {
    file = directory.resolve("file");
  }

  @Test
  void replace_overwrites_the_file_and_leaves_no_temporary_file() throws IOException {
    DurableFile.replace(file, utf8("old and longer"));
    DurableFile.replace(file, utf8("new"));

    assertThat(file).hasContent("new");
    assertThat(directory).isDirectoryNotContaining(other -> !other.equals(file));
  }

  @Test
  void a_temporary_file_left_by_a_crash_is_cleaned_up() throws IOException {
    Files.writeString(directory.resolve("file.pawl-tmp"), "half of something longer");

    DurableFile.replace(file, utf8("new"));

    assertThat(file).hasContent("new");
    assertThat(directory.resolve("file.pawl-tmp")).doesNotExist();
  }

  @Test
  void an_unrelated_file_with_a_similar_name_is_kept() throws IOException {
    Path sibling = Files.writeString(directory.resolve("file.new"), "user data");

    DurableFile.replace(file, utf8("new"));

    assertThat(sibling).hasContent("user data");
  }

  @Test
  void a_private_file_is_owner_only_and_leaves_no_temporary_file() throws IOException {
    DurableFile.replacePrivately(file, utf8("old and longer"));
    DurableFile.replacePrivately(file, utf8("new"));

    assertThat(file).hasContent("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(directory).isDirectoryNotContaining(other -> !other.equals(file));
  }

  @Test
  void a_private_file_replaces_a_symlink_rather_than_its_target() throws IOException {
    Path target = Files.writeString(directory.resolve("target"), "untouched");
    Files.createSymbolicLink(file, target);

    DurableFile.replacePrivately(file, utf8("new"));

    assertThat(file).isRegularFile().hasContent("new");
    assertThat(Files.isSymbolicLink(file)).isFalse();
    assertThat(target).hasContent("untouched");
  }

  @Test
  void the_temporary_file_is_deleted_if_the_rename_fails() throws IOException {
    Files.createDirectory(file);

    assertThatThrownBy(() -> DurableFile.replace(file, utf8("discarded")))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> DurableFile.replacePrivately(file, utf8("discarded")))
        .isInstanceOf(IOException.class);

    assertThat(directory).isDirectoryNotContaining(other -> !other.equals(file));
  }

  @Test
  void create_fails_on_an_existing_file_or_symlink() throws IOException {
    Path target = Files.writeString(directory.resolve("target"), "untouched");
    Files.createSymbolicLink(file, target);

    assertThatThrownBy(() -> DurableFile.create(file, utf8("new")))
        .isInstanceOf(FileAlreadyExistsException.class);
    assertThatThrownBy(() -> DurableFile.create(target, utf8("new")))
        .isInstanceOf(FileAlreadyExistsException.class);

    assertThat(target).hasContent("untouched");
  }

  @Test
  void an_interrupted_thread_can_write_a_private_file() throws IOException {
    Thread.currentThread().interrupt();
    DurableFile.replacePrivately(file, utf8("new"));

    assertThat(Thread.interrupted()).as("still interrupted").isTrue();
    assertThat(file).hasContent("new");
  }

  @Test
  void missing_parent_directories_are_created() throws IOException {
    Path deep = directory.resolve("a").resolve("b").resolve("c");

    DurableFile.createDirectories(deep);
    DurableFile.createDirectories(deep);

    assertThat(deep).isEmptyDirectory();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(deep)))
        .isEqualTo("rwx------");
  }

  @Test
  void content_is_synced_before_it_is_renamed_and_the_directory_afterward() throws IOException {
    RecordingFileSystem disk = new RecordingFileSystem(directory);

    DurableFile.replace(disk.getPath("vote"), utf8("n1"));
    DurableFile.replacePrivately(disk.getPath("token"), utf8("secret"));

    assertThat(String.join(", ", disk.operations))
        .isEqualTo(
            "write TEMP, sync TEMP, rename TEMP vote, sync /, "
                + "write TEMP, sync TEMP, rename TEMP token, sync /");
  }

  @Test
  void a_new_file_or_directory_is_synced_into_its_parent() throws IOException {
    RecordingFileSystem disk = new RecordingFileSystem(directory);

    DurableFile.createDirectories(disk.getPath("a/b"));
    DurableFile.create(disk.getPath("a/b/key"), utf8("secret"));

    assertThat(String.join(", ", disk.operations))
        .isEqualTo("mkdir a, sync /, mkdir a/b, sync a, write a/b/key, sync a/b/key, sync a/b");
  }

  @ParameterizedTest
  @CsvSource({"write TEMP, old", "sync TEMP, old", "rename TEMP file, old", "sync /, new"})
  void a_failed_replacement_is_reported_and_leaves_one_complete_version(
      String failing, String content) throws IOException {
    Files.writeString(file, "old");
    RecordingFileSystem disk = new RecordingFileSystem(directory);
    disk.failAt(failing);

    assertThatIOException()
        .isThrownBy(() -> DurableFile.replace(disk.getPath("file"), utf8("new")));

    assertThat(file).hasContent(content);
    assertThat(directory).isDirectoryNotContaining(other -> !other.equals(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"write file", "sync file", "sync /"})
  void a_failed_creation_leaves_no_file(String failing) {
    RecordingFileSystem disk = new RecordingFileSystem(directory);
    disk.failAt(failing);

    assertThatIOException().isThrownBy(() -> DurableFile.create(disk.getPath("file"), utf8("new")));

    assertThat(directory).isEmptyDirectory();
  }

  /// A process that is out of file descriptors is not told that the file exists.
  @Test
  void a_failed_creation_never_deletes_an_existing_file() throws IOException {
    Files.writeString(file, "the only copy of a key");
    RecordingFileSystem disk = new RecordingFileSystem(directory);
    disk.failAt("open file");

    assertThatIOException().isThrownBy(() -> DurableFile.create(disk.getPath("file"), utf8("new")));

    assertThat(file).hasContent("the only copy of a key");
  }

  @Test
  void a_failure_does_not_clear_the_interrupt_flag() {
    Thread.currentThread().interrupt();

    Throwable failure = catchThrowable(() -> DurableFile.sync(file));

    assertThat(Thread.interrupted()).as("still interrupted").isTrue();
    assertThat(failure).isInstanceOf(NoSuchFileException.class);
  }

  private static Bytes utf8(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }
}
