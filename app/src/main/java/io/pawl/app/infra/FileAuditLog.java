// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.infra;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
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
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An audit log with one JSON object per line. The records of one pass of an event loop share a
 * write, which only reaches the page cache and so runs on that loop. Another program may rotate the
 * file by moving it: a new one is created within moments.
 */
public final class FileAuditLog implements AuditLog, AutoCloseable {
  private static final long ROTATION_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long SUMMARY_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private final Path file;
  private @Nullable FileChannel channel;
  private Optional<Object> fileKey = Optional.empty();
  private long checkedNanos;
  private @Nullable PendingLines pending;
  private Rejections rejections = new Rejections();
  private long summarizedNanos = System.nanoTime();
  private volatile Optional<Fault> problem = Optional.empty();

  private record PendingLines(StringBuilder lines, CompletableFuture<Void> written) {}

  /**
   * Opens the file, creating it if necessary.
   *
   * @throws Fault {@code AUDIT_FAILED}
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
    return append(lineOf(record), executor);
  }

  private CompletableFuture<Void> append(String line, Executor executor) {
    PendingLines batch;
    boolean isFirst;
    synchronized (this) {
      isFirst = pending == null;
      batch =
          pending == null
              ? new PendingLines(new StringBuilder(), new CompletableFuture<>())
              : pending;
      batch.lines().append(line);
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

  @Override
  public CompletableFuture<Void> appendRejection(AuditRecord record, Executor executor) {
    String line = lineOf(record);
    int bytes = line.getBytes(UTF_8).length;
    synchronized (this) {
      if (!rejections.admit(record, bytes)) {
        return CompletableFuture.completedFuture(null);
      }
    }
    return append(line, executor);
  }

  private static String lineOf(AuditRecord record) {
    return Json.write(record) + "\n";
  }

  @Override
  public Optional<Fault> problem() {
    return problem;
  }

  /**
   * Writes the summaries when they are due. After a failure, it also tries to write a record,
   * because a member that is not ready may get no request that would. Call this periodically.
   *
   * @param nowNanos the time on the {@link System#nanoTime} clock
   */
  public synchronized void maintain(long nowNanos) {
    if (problem.isPresent()) {
      write(lineOf(AuditRecord.of(Instant.now(), "", "", "audit.resume", AuditRecord.OK)));
    }
    if (nowNanos - summarizedNanos >= SUMMARY_INTERVAL_NANOS) {
      summarizedNanos = nowNanos;
      summarize();
    }
  }

  /** If the write fails, the counts carry over to the next interval. */
  private void summarize() {
    String lines =
        rejections.summaries(Instant.now()).stream().map(FileAuditLog::lineOf).collect(joining());
    if (lines.isEmpty() || write(lines).isEmpty()) {
      rejections = new Rejections();
    }
  }

  private void flush(PendingLines batch) {
    Optional<Fault> failure;
    synchronized (this) {
      pending = null;
      failure = write(batch.lines().toString());
    }
    failure.ifPresentOrElse(
        batch.written()::completeExceptionally, () -> batch.written().complete(null));
  }

  /** Returns the failure, if any. The caller must hold the lock. */
  @CanIgnoreReturnValue
  private Optional<Fault> write(String lines) {
    try {
      writeFully(channel(), lines);
      problem = Optional.empty();
    } catch (IOException e) {
      // Reopening ends a torn line, and finds the file that an operator may have put in its place.
      try {
        closeChannel();
      } catch (IOException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      problem = Optional.of(failure(e));
    }
    return problem;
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
        closeChannel();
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
    return new Fault(Sentinel.AUDIT_FAILED, "%s: %s.".formatted(file, cause), cause);
  }

  @Override
  public synchronized void close() throws IOException {
    summarize();
    closeChannel();
  }

  private void closeChannel() throws IOException {
    FileChannel open = channel;
    channel = null;
    if (open != null) {
      open.close();
    }
  }
}
