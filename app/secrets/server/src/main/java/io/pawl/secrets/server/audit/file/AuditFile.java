// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.Objects.requireNonNull;

import io.pawl.ports.support.OwnerOnly;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The file of an audit log. Another program may rotate it by moving it: a new one is created within
 * moments. Not thread-safe.
 */
final class AuditFile implements AuditSink {
  private static final long ROTATION_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Path file;
  private @Nullable FileChannel channel;
  private Optional<Object> fileKey = Optional.empty();
  private long checkedNanos;

  /**
   * Whether the last line is incomplete. It is terminated by the next append rather than on
   * opening, so that a node can start on a full disk.
   */
  private boolean isTorn;

  /** Opens the file, creating it if necessary. */
  AuditFile(Path file) throws IOException {
    this.file = file;
    var unused = channel();
  }

  long size() throws IOException {
    return channel().size();
  }

  @Override
  public void append(String lines) throws IOException {
    try {
      FileChannel open = channel();
      writeFully(open, isTorn ? "\n" + lines : lines);
      isTorn = false;
    } catch (IOException e) {
      // Close the file, so that the next append checks for a torn line or a replaced file.
      ResourceStack.closeAfter(e, this);
      throw e;
    }
  }

  private static void writeFully(FileChannel channel, String text) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(UTF_8));
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
  }

  private FileChannel channel() throws IOException {
    long now = System.nanoTime();
    if (channel != null && now - checkedNanos >= ROTATION_CHECK_NANOS) {
      checkedNanos = now;
      if (fileKey.isEmpty() || !fileKey.equals(currentFileKey())) {
        close();
      }
    }
    if (channel == null) {
      // Read the file key before opening, so that a rotation in between is not missed.
      fileKey = currentFileKey();
      checkedNanos = now;
      channel = FileChannel.open(file, Set.of(CREATE, APPEND), OwnerOnly.fileAttributes(file));
      isTorn = endsInTornLine();
    }
    return requireNonNull(channel);
  }

  /** Whether the last line is incomplete, as it can be after any process ran out of disk space. */
  private boolean endsInTornLine() throws IOException {
    try (SeekableByteChannel written = Files.newByteChannel(file)) {
      ByteBuffer last = ByteBuffer.allocate(1);
      long size = written.size();
      return size > 0 && written.position(size - 1).read(last) == 1 && last.get(0) != '\n';
    } catch (NoSuchFileException rotated) {
      return false;
    }
  }

  /** The identity of the file at this path, which changes on rotation. Empty if it is missing. */
  private Optional<Object> currentFileKey() throws IOException {
    try {
      return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    } catch (NoSuchFileException rotated) {
      return Optional.empty();
    }
  }

  @Override
  public void close() throws IOException {
    FileChannel open = channel;
    channel = null;
    if (open != null) {
      open.close();
    }
  }
}
