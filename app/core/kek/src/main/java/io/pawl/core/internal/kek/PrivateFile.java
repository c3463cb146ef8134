// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static java.util.Objects.requireNonNull;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;

/// Reads a secret from a regular file that [other users cannot access][#isPrivate]. A symbolic link
/// is judged by its target. The target's attributes are compared before and after the read, to
/// detect a file that was swapped in between.
final class PrivateFile {
  /// Includes ctime, which changes even if a file is renamed and then renamed back.
  private static final String ATTRIBUTES = "unix:mode,uid,dev,ino,ctime";

  // Parts of a Unix file mode, in octal.
  private static final int FILE_TYPE_MASK = 0170000;
  private static final int REGULAR_FILE = 0100000;
  private static final int PERMISSION_MASK = 07777;
  private static final int GROUP_AND_OTHER_MASK = 077;
  private static final int GROUP_READ = 040;

  private static final int ROOT_UID = 0;

  private final Path path;
  private final ChannelOpener opener;

  PrivateFile(Path path) {
    this(path, file -> FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS));
  }

  PrivateFile(Path path, ChannelOpener opener) {
    this.path = path;
    this.opener = opener;
  }

  /// Opens a file for reading. Lets tests swap the file between the check and the read.
  @FunctionalInterface
  interface ChannelOpener {
    FileChannel open(Path file) throws IOException;
  }

  /// Passes the start of the file, up to the given size, to `reader`. The bytes are zeroed
  /// afterwards.
  ///
  /// @throws Fault `KEK_UNAVAILABLE` if the file is missing or unreadable, or `KEK_INSECURE` if it
  ///   is not a private, regular file, or changes while it is being read
  <T> T read(int maxBytes, Function<byte[], T> reader) {
    byte[] bytes = new byte[0];
    try {
      Path target = path.toRealPath();
      Map<String, Object> before = attributes(target);
      requirePrivate(before);
      bytes = readPrefix(target, maxBytes);
      if (!attributes(target).equals(before)) {
        throw insecure("changed while it was being read");
      }
      return reader.apply(bytes);
    } catch (IOException e) {
      throw KekError.KEK_UNAVAILABLE.fault(e, "Cannot read %s: %s.", path, reason(e));
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  private static Map<String, Object> attributes(Path file) throws IOException {
    return Files.readAttributes(file, ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
  }

  private void requirePrivate(Map<String, Object> attributes) {
    int mode = (Integer) requireNonNull(attributes.get("mode"));
    int owner = (Integer) requireNonNull(attributes.get("uid"));
    if ((mode & FILE_TYPE_MASK) != REGULAR_FILE) {
      throw insecure("is not a regular file");
    }
    if (!isPrivate(mode, owner)) {
      throw insecure(
          "has mode %04o and belongs to user %d".formatted(mode & PERMISSION_MASK, owner));
    }
  }

  /// Returns whether only the owner can access a file. A file that root owns may also be readable
  /// by its group, which is how Kubernetes and systemd pass secrets to a service. The owner needs
  /// no other check, because an unprivileged process cannot read another user's private file.
  static boolean isPrivate(int mode, int owner) {
    int allowed = owner == ROOT_UID ? GROUP_READ : 0;
    return (mode & GROUP_AND_OTHER_MASK & ~allowed) == 0;
  }

  private Fault insecure(String problem) {
    return KekError.KEK_INSECURE.fault("%s %s.", path, problem);
  }

  /// Uses a direct buffer, which it zeroes. The JDK would fill a heap buffer through a cached one
  /// of its own, and leave the secret there.
  private byte[] readPrefix(Path file, int maxBytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocateDirect(maxBytes);
    try (FileChannel channel = opener.open(file)) {
      int read = 0;
      while (read >= 0 && buffer.hasRemaining()) {
        read = channel.read(buffer);
      }
      byte[] bytes = new byte[buffer.flip().limit()];
      buffer.get(bytes);
      return bytes;
    } finally {
      buffer.clear().put(new byte[maxBytes]);
    }
  }

  /// Describes a failure without the path, which is all that some exceptions have as their message.
  static String reason(IOException e) {
    String reason =
        switch (e) {
          case NoSuchFileException _ -> "no such file or directory";
          case AccessDeniedException _ -> "permission denied";
          case FileSystemException failure -> failure.getReason();
          default -> e.getMessage();
        };
    return reason == null ? e.toString() : reason;
  }
}
