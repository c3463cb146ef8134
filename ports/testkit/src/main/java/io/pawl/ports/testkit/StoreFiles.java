// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Measures, copies and damages the files of a store, including those in subdirectories.
final class StoreFiles {
  /// Smaller files hold locks and metadata, which a scrub need not read.
  private static final int LARGE_FILE_BYTES = 64 << 10;

  private StoreFiles() {}

  /// Returns the total size in bytes. The engine may be deleting files in the meantime.
  static long sizeOf(Path directory) {
    return filesIn(directory.toFile()).mapToLong(File::length).sum();
  }

  /// Copies a directory to a path that does not exist yet.
  static void copy(Path source, Path target) throws IOException {
    for (Path path : MoreFiles.fileTraverser().depthFirstPreOrder(source)) {
      Files.copy(path, target.resolve(source.relativize(path)));
    }
  }

  /// Flips bits in a random byte of a random file, or truncates the file at that byte.
  ///
  /// @return a description of the damage
  static String corrupt(Path directory, Random random) throws IOException {
    List<File> files = filesIn(directory.toFile()).filter(file -> file.length() > 0).toList();
    assertThat(files).withFailMessage("The store wrote nothing to its directory.").isNotEmpty();
    Path file = files.get(random.nextInt(files.size())).toPath();
    Path name = directory.relativize(file);
    byte[] content = Files.readAllBytes(file);
    int offset = random.nextInt(content.length);
    if (random.nextInt(4) == 0) {
      Files.write(file, Arrays.copyOf(content, offset));
      return "truncating %s from %d to %d bytes".formatted(name, content.length, offset);
    }
    int mask = 1 + random.nextInt(0xFF);
    content[offset] ^= (byte) mask;
    Files.write(file, content);
    return "flipping bits 0x%02x of byte %d in %s".formatted(mask, offset, name);
  }

  /// Inverts the second quarter of every large file, without replacing it or changing its length.
  static void corruptInPlace(Path directory) throws IOException {
    for (File file :
        filesIn(directory.toFile()).filter(each -> each.length() > LARGE_FILE_BYTES).toList()) {
      byte[] content = Files.readAllBytes(file.toPath());
      for (int i = content.length / 4; i < content.length / 2; i++) {
        content[i] = (byte) ~content[i];
      }
      Files.write(file.toPath(), content, StandardOpenOption.WRITE);
    }
  }

  /// Unlike [Files#walk], this does not fail if a file disappears.
  private static Stream<File> filesIn(File tree) {
    File[] children = tree.listFiles();
    return children == null ? Stream.of(tree) : Stream.of(children).flatMap(StoreFiles::filesIn);
  }
}
