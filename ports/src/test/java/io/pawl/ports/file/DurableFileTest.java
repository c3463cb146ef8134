// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DurableFileTest {
  @TempDir private Path folder;
  private Path file = Path.of("file");

  @BeforeEach
  void setFile() {
    file = folder.resolve("file");
  }

  @Test
  void the_file_has_the_new_content_and_no_other_file_is_left() throws IOException {
    DurableFile.replace(file, utf8("old and longer"));
    DurableFile.replace(file, utf8("new"));

    assertThat(file).hasContent("new");
    assertThat(folder).isDirectoryNotContaining(other -> !other.equals(file));
  }

  @Test
  void a_temporary_file_of_an_earlier_crash_is_replaced() throws IOException {
    Files.writeString(folder.resolve("file.pawl-tmp"), "half of something longer");

    DurableFile.replace(file, utf8("new"));

    assertThat(file).hasContent("new");
    assertThat(folder.resolve("file.pawl-tmp")).doesNotExist();
  }

  @Test
  void a_users_file_with_a_similar_name_is_kept() throws IOException {
    Path sibling = Files.writeString(folder.resolve("file.new"), "user data");

    DurableFile.replace(file, utf8("new"));

    assertThat(sibling).hasContent("user data");
  }

  @Test
  void only_the_owner_can_read_a_private_file_and_no_other_file_is_left() throws IOException {
    DurableFile.replacePrivately(file, utf8("old and longer"));
    DurableFile.replacePrivately(file, utf8("new"));

    assertThat(file).hasContent("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(folder).isDirectoryNotContaining(other -> !other.equals(file));
  }

  @Test
  void a_private_file_replaces_a_link_and_not_its_target() throws IOException {
    Path target = Files.writeString(folder.resolve("target"), "untouched");
    Files.createSymbolicLink(file, target);

    DurableFile.replacePrivately(file, utf8("new"));

    assertThat(file).isRegularFile().hasContent("new");
    assertThat(Files.isSymbolicLink(file)).isFalse();
    assertThat(target).hasContent("untouched");
  }

  @Test
  void a_file_that_cannot_be_renamed_is_deleted() throws IOException {
    Files.createDirectory(file);

    assertThatThrownBy(() -> DurableFile.replace(file, utf8("discarded")))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> DurableFile.replacePrivately(file, utf8("discarded")))
        .isInstanceOf(IOException.class);

    assertThat(folder).isDirectoryNotContaining(other -> !other.equals(file));
  }

  @Test
  void creating_a_file_never_uses_an_existing_one() throws IOException {
    Path target = Files.writeString(folder.resolve("target"), "untouched");
    Files.createSymbolicLink(file, target);

    assertThatThrownBy(() -> DurableFile.create(file, utf8("new")))
        .isInstanceOf(FileAlreadyExistsException.class);
    assertThatThrownBy(() -> DurableFile.create(target, utf8("new")))
        .isInstanceOf(FileAlreadyExistsException.class);

    assertThat(target).hasContent("untouched");
  }

  @Test
  void a_private_file_is_written_on_an_interrupted_thread() throws IOException {
    Thread.currentThread().interrupt();
    DurableFile.replacePrivately(file, utf8("new"));

    assertThat(Thread.interrupted()).as("still interrupted").isTrue();
    assertThat(file).hasContent("new");
  }

  @Test
  void all_missing_folders_are_created() throws IOException {
    Path deep = folder.resolve("a").resolve("b").resolve("c");

    DurableFile.makeFolders(deep);
    DurableFile.makeFolders(deep);

    assertThat(deep).isEmptyDirectory();
  }

  private static Bytes utf8(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }
}
