// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.base.Throwables;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Copies, searches and corrupts data directories.
public final class TestDirectories {
  private TestDirectories() {}

  /// Replaces `to` with a copy of `from`. Copying a running node simulates a crash.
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

  /// Lists a directory recursively, starting with the directory itself.
  public static List<Path> listRecursively(Path directory) throws IOException {
    try (Stream<Path> found = Files.walk(directory)) {
      return found.toList();
    }
  }

  /// Hashes every file under a directory.
  public static Map<Path, HashCode> hashes(Path directory) throws IOException {
    Map<Path, HashCode> hashes = new TreeMap<>();
    for (Path file : listRecursively(directory)) {
      if (Files.isRegularFile(file)) {
        hashes.put(file, MoreFiles.asByteSource(file).hash(Hashing.sha256()));
      }
    }
    return hashes;
  }

  /// Returns the files under a directory that contain the given string.
  public static List<Path> filesContaining(String text, Path directory) throws IOException {
    return filesContaining(text.getBytes(StandardCharsets.UTF_8), directory);
  }

  /// A running node may rename a file during the search, which then starts over. Skipping that file
  /// would miss its content.
  public static List<Path> filesContaining(byte[] needle, Path directory) throws IOException {
    while (true) {
      try {
        return search(needle, directory);
      } catch (IOException | UncheckedIOException e) {
        boolean hasFileVanished = Throwables.getRootCause(e) instanceof NoSuchFileException;
        if (!hasFileVanished || !Files.exists(directory)) {
          throw e;
        }
      }
    }
  }

  private static List<Path> search(byte[] needle, Path directory) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path file : listRecursively(directory)) {
      // Files.isRegularFile would not notice that the file has vanished.
      boolean isRegular =
          Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS).isRegularFile();
      if (isRegular && Bytes.indexOf(Files.readAllBytes(file), needle) >= 0) {
        found.add(file);
      }
    }
    return found;
  }

  /// Returns the largest file under a directory whose name matches a regular expression.
  public static Path largestFile(Path directory, String name) throws IOException {
    return listRecursively(directory).stream()
        .filter(file -> file.getFileName().toString().matches(name))
        .max(Comparator.comparingLong(file -> file.toFile().length()))
        .orElseThrow();
  }

  /// Flips a bit in the middle of a file.
  public static void corrupt(Path file) throws IOException {
    corrupt(file, Files.size(file) / 2);
  }

  /// Flips a bit in place, so that a running node sees nothing else change.
  public static void corrupt(Path file, long offset) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(offset);
      int original = bytes.readUnsignedByte();
      bytes.seek(offset);
      bytes.write(original ^ 1);
    }
  }
}
