// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;

/// Crash-safe file operations. They also work on a thread whose interrupt flag is set.
@Api(Audience.ADAPTERS)
public final class DurableFile {
  /// Stale files with this suffix are deleted, so it must be one that users would not choose.
  static final String TEMP_SUFFIX = ".pawl-tmp";

  private static final Set<OpenOption> CREATE_OPTIONS =
      Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private DurableFile() {}

  /// Replaces a file atomically, so that a crash or failure leaves either the old or the new
  /// content. Writes and syncs a temporary file, renames it, and syncs the directory.
  public static void replace(Path file, Bytes content) throws IOException {
    Path temp = file.resolveSibling(file.getFileName() + TEMP_SUFFIX);
    Files.deleteIfExists(temp);
    replaceThrough(temp, file, content);
  }

  /// Replaces a file atomically with one that only its owner can read. The temporary file has an
  /// unpredictable name, so an attacker cannot plant a file or symlink there first.
  public static void replacePrivately(Path file, Bytes content) throws IOException {
    Path temp = file.resolveSibling("." + UUID.randomUUID() + TEMP_SUFFIX);
    replaceThrough(temp, file, content, OWNER_ONLY);
  }

  private static void replaceThrough(
      Path temp, Path file, Bytes content, FileAttribute<?>... permissions) throws IOException {
    FileChannel channel = FileChannel.open(temp, CREATE_OPTIONS, permissions);
    try {
      writeAndClose(channel, content);
      Files.move(temp, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | RuntimeException | Error e) {
      ResourceStack.closeAfter(e, () -> Files.deleteIfExists(temp));
      throw e;
    }
    sync(parentOf(file));
  }

  /// Creates a file that only its owner can read, and deletes it again if the write fails.
  ///
  /// @throws FileAlreadyExistsException if the path exists, even as a symlink
  public static void create(Path file, Bytes content) throws IOException {
    // Open the file outside the try block. If opening fails, any file at this path belongs to
    // someone else, and must not be deleted.
    FileChannel channel = FileChannel.open(file, CREATE_OPTIONS, OWNER_ONLY);
    try {
      writeAndClose(channel, content);
      sync(parentOf(file));
    } catch (IOException e) {
      ResourceStack.closeAfter(e, () -> Files.deleteIfExists(file));
      throw e;
    }
  }

  /// Writes and syncs through the channel that created the file. Reopening the path could reach a
  /// file that someone has put there in the meantime.
  private static void writeAndClose(FileChannel channel, Bytes content) throws IOException {
    Uninterrupted.run(() -> {
      ByteBuffer buffer = ByteBuffer.wrap(content.toArray());
      try (channel) {
        while (buffer.hasRemaining()) {
          channel.write(buffer);
        }
        channel.force(true);
      } finally {
        Arrays.fill(buffer.array(), (byte) 0); // The content may be a key.
      }
    });
  }

  /// Durably creates a directory and any missing parents, with mode 0700.
  public static void createDirectories(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parent = parentOf(directory);
    createDirectories(parent);
    Files.createDirectories(directory, OwnerOnly.directoryAttributes(directory));
    sync(parent);
  }

  /// Flushes a file's content or a directory's entries to disk.
  public static void sync(Path path) throws IOException {
    Uninterrupted.run(() -> {
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
        channel.force(true);
      }
    });
  }

  private static Path parentOf(Path file) {
    Path directory = file.toAbsolutePath().getParent();
    checkArgument(directory != null, "%s has no parent directory.", file);
    return directory;
  }
}
