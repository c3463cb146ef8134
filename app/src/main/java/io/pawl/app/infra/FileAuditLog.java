// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.infra;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import io.pawl.app.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.AuditLog;
import io.pawl.ports.AuditRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An audit log with one JSON object per line. The records of one pass of an event loop share a
 * write, which only reaches the page cache and so runs on that loop. Another program may rotate the
 * file by moving it: a new one is created within moments.
 */
public final class FileAuditLog implements AuditLog, AutoCloseable {
  /** Longer than any valid name. */
  private static final int MAX_FIELD_LENGTH = 600;

  private static final long ROTATION_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final String TOKEN_PREFIX = "pawl_";
  private static final Pattern TOKEN = Pattern.compile(TOKEN_PREFIX + "[\\w-]{32}");

  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private final Path file;
  private @Nullable FileChannel channel;
  private Optional<Object> fileKey = Optional.empty();
  private long checkedNanos;
  private @Nullable PendingLines pending;

  private record PendingLines(StringBuilder lines, CompletableFuture<Void> written) {}

  /**
   * Opens the file, creating it if necessary.
   *
   * @throws Fault {@code TRAIL_FAILED}
   */
  public FileAuditLog(Path file) {
    this.file = file;
    try {
      var unused = channel();
    } catch (IOException e) {
      throw failure(e);
    }
  }

  @Override
  public CompletableFuture<Void> append(AuditRecord record, Executor executor) {
    String line = Json.write(sanitize(record));
    PendingLines batch;
    boolean isFirst;
    synchronized (this) {
      isFirst = pending == null;
      batch =
          pending == null
              ? new PendingLines(new StringBuilder(), new CompletableFuture<>())
              : pending;
      batch.lines().append(line).append('\n');
      pending = batch;
    }
    if (isFirst) {
      try {
        executor.execute(() -> flush(batch));
      } catch (RejectedExecutionException stopping) {
        flush(batch);
      }
    }
    return batch.written();
  }

  private static AuditRecord sanitize(AuditRecord record) {
    return new AuditRecord(
        record.time(),
        record.principal(),
        record.address(),
        record.operation(),
        sanitize(record.request()),
        Lists.transform(record.resources(), FileAuditLog::sanitize),
        record.outcome(),
        record.version());
  }

  /** Clients choose these fields. Someone may have pasted a token where its id belongs. */
  private static String sanitize(String field) {
    String masked =
        field.contains(TOKEN_PREFIX) ? TOKEN.matcher(field).replaceAll("pawl_...") : field;
    return masked.codePointCount(0, masked.length()) <= MAX_FIELD_LENGTH
        ? masked
        : masked.substring(0, masked.offsetByCodePoints(0, MAX_FIELD_LENGTH));
  }

  private void flush(PendingLines batch) {
    try {
      write(batch);
      batch.written().complete(null);
    } catch (IOException e) {
      batch.written().completeExceptionally(failure(e));
    }
  }

  private synchronized void write(PendingLines batch) throws IOException {
    pending = null;
    try {
      writeFully(channel(), batch.lines().toString());
    } catch (IOException e) {
      // Reopening ends a torn line, and finds the file that an operator may have put in its place.
      close();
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
      // Read first: a rotation in between then causes a needless reopening, not a missed one.
      fileKey = currentFileKey();
      checkedNanos = now;
      channel =
          FileChannel.open(
              file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND), OWNER_ONLY);
      writeFully(channel, endsInTornLine() ? "\n" : "");
    }
    return requireNonNull(channel);
  }

  /** A full disk can tear the last line, even that of an earlier process. */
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

  private Fault failure(IOException cause) {
    return new Fault(Sentinel.TRAIL_FAILED, "%s: %s.".formatted(file, cause.getMessage()), cause);
  }

  @Override
  public synchronized void close() throws IOException {
    FileChannel open = channel;
    channel = null;
    if (open != null) {
      open.close();
    }
  }
}
