// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Copies, searches and corrupts data directories. */
public final class TestDirectories {
  private TestDirectories() {}

  /** Replaces {@code to} with a copy of {@code from}. Copying a running node simulates a crash. */
  public static void copy(Path from, Path to) throws IOException {
    delete(to);
    for (Path file : listRecursively(from)) {
      Files.copy(file, to.resolve(from.relativize(file)));
    }
  }

  public static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /** Lists a directory recursively, starting with the directory itself. */
  public static List<Path> listRecursively(Path directory) throws IOException {
    try (Stream<Path> found = Files.walk(directory)) {
      return found.toList();
    }
  }

  /** Returns the files under a directory that contain the given string. */
  public static List<Path> filesContaining(String text, Path directory) throws IOException {
    byte[] needle = text.getBytes(StandardCharsets.UTF_8);
    List<Path> found = new ArrayList<>();
    for (Path file : listRecursively(directory)) {
      if (Files.isRegularFile(file) && Bytes.indexOf(Files.readAllBytes(file), needle) >= 0) {
        found.add(file);
      }
    }
    return found;
  }

  /** Flips a bit in the middle of a file. */
  public static void corrupt(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    if (bytes.length == 0) {
      throw new NoSuchFileException(file + " is empty.");
    }
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }
}
