// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.file;

import static com.google.common.base.Preconditions.checkArgument;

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
import java.util.Set;
import java.util.UUID;

/**
 * Replaces files so that a crash or a failure leaves either the old or the new content, complete.
 * Writes a fresh file beside the old one, syncs it, renames it, and syncs the folder. Works on an
 * interrupted thread, too.
 */
public final class DurableFile {
  /** A leftover with this suffix is deleted, so it must not be one that users choose. */
  private static final String FRESH_SUFFIX = ".pawl-tmp";

  private static final Set<OpenOption> NEW =
      Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private DurableFile() {}

  public static void replace(Path file, Bytes content) throws IOException {
    Path fresh = file.resolveSibling(file.getFileName() + FRESH_SUFFIX);
    Files.deleteIfExists(fresh);
    replace(file, fresh, content);
  }

  /**
   * Replaces a file that only its owner may read. The fresh file has an unpredictable name, so no
   * one can place a file or a link there first.
   */
  public static void replacePrivately(Path file, Bytes content) throws IOException {
    Path fresh = file.resolveSibling("." + UUID.randomUUID() + FRESH_SUFFIX);
    replace(file, fresh, content, OWNER_ONLY);
  }

  private static void replace(Path file, Path fresh, Bytes content, FileAttribute<?>... permissions)
      throws IOException {
    try {
      writeNew(fresh, content, permissions);
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | RuntimeException | Error e) {
      ResourceStack.closeAfter(e, () -> Files.deleteIfExists(fresh));
      throw e;
    }
    sync(folderOf(file));
  }

  /**
   * Creates a file that only its owner may read; if it cannot be written, there is none.
   *
   * @throws FileAlreadyExistsException the name is in use, even as a link
   */
  public static void create(Path file, Bytes content) throws IOException {
    try {
      writeNew(file, content, OWNER_ONLY);
      sync(folderOf(file));
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (IOException e) {
      ResourceStack.closeAfter(e, () -> Files.deleteIfExists(file));
      throw e;
    }
  }

  /** Writes through the channel that creates the file, so that no other file can get the bytes. */
  private static void writeNew(Path file, Bytes content, FileAttribute<?>... permissions)
      throws IOException {
    Uninterrupted.run(
        () -> {
          try (FileChannel channel = FileChannel.open(file, NEW, permissions)) {
            ByteBuffer left = ByteBuffer.wrap(content.toArray());
            while (left.hasRemaining()) {
              channel.write(left);
            }
            channel.force(true);
          }
          return file;
        });
  }

  /** Creates a folder and its missing parents, durably. */
  public static void makeFolders(Path folder) throws IOException {
    if (Files.isDirectory(folder)) {
      return;
    }
    Path above = folderOf(folder);
    makeFolders(above);
    Files.createDirectories(folder);
    sync(above);
  }

  /** Makes the content of a file durable, or which files a folder has. */
  public static void sync(Path path) throws IOException {
    Uninterrupted.run(
        () -> {
          try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
          }
          return path;
        });
  }

  private static Path folderOf(Path file) {
    Path folder = file.toAbsolutePath().getParent();
    checkArgument(folder != null, "%s is not a file in a folder.", file);
    return folder;
  }
}
