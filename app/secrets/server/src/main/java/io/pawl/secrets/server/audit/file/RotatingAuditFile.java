// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An audit log file that rotates by size (ADR 0083). An append waits only for a rename. Another
 * thread compresses and deletes the rotated files.
 */
final class RotatingAuditFile implements AuditSink {
  private static final Logger LOG = LoggerFactory.getLogger(RotatingAuditFile.class);

  /** The current file is rotated at this fraction of the total size. */
  private static final int SEGMENTS = 16;

  /** Leaves room for the current file, and for the output of a compression. */
  private static final int ARCHIVED_SEGMENTS = SEGMENTS - 2;

  /** How long closing waits for a compression. An unfinished one is redone at the next start. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final AuditFile current;
  private final AuditArchive archive;
  private final long segmentBytes;
  private final ExecutorService archiver;

  /** Takes ownership of {@code archiver}, which must run one task at a time. */
  RotatingAuditFile(Path file, long maxBytes, Runnable onDeletion, ExecutorService archiver)
      throws IOException {
    this.archiver = archiver;
    segmentBytes = maxBytes / SEGMENTS;
    archive = new AuditArchive(file, ARCHIVED_SEGMENTS * segmentBytes, onDeletion);
    if (Files.exists(file, NOFOLLOW_LINKS)) {
      adopt(file, maxBytes);
    }
    current = new AuditFile(file);
    archiver.execute(archive::maintain);
  }

  static RotatingAuditFile open(Path file, long maxBytes, Runnable onDeletion) throws IOException {
    ThreadFactory threads =
        new ThreadFactoryBuilder().setNameFormat("pawl-audit-archive").setDaemon(true).build();
    return new RotatingAuditFile(
        file, maxBytes, onDeletion, Executors.newSingleThreadExecutor(threads));
  }

  /** Sets an oversized log aside, so that the size limit cannot delete years of records at once. */
  private static void adopt(Path file, long maxBytes) throws IOException {
    if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
      throw new IOException("--audit-log-size requires a regular file, not a link or a device");
    }
    if (Files.size(file) > maxBytes / 2) {
      Path kept = Path.of(file + ".kept-" + AuditArchive.timestamp());
      Files.move(file, kept);
      LOG.warn(
          "The audit log was too large for --audit-log-size, and is now {}. Pawl will neither"
              + " count nor delete that file. Archive it to free its space.",
          kept);
    }
  }

  @Override
  public void append(String lines) throws IOException {
    archive.requireInPlace();
    long size = current.size();
    if (size > 0 && size + lines.length() > segmentBytes) {
      current.close();
      archive.takeCurrentFile();
      archiver.execute(archive::maintain);
    }
    current.append(lines);
  }

  @Override
  public boolean hasBacklog() {
    return archive.hasBacklog();
  }

  @Override
  public void close() throws IOException {
    try (current) {
      MoreExecutors.shutdownAndAwaitTermination(archiver, CLOSE_TIMEOUT);
    }
  }
}
