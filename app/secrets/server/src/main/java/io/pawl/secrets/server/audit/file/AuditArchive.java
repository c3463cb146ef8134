// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.FileIdentity;
import io.pawl.ports.support.OwnerOnly;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rotated files of an audit log, such as {@code audit.log.0000000042-20261224T080000Z.gz}. The
 * sequence number orders them even if the clock jumps. Files with other names are never touched.
 *
 * <p>One thread may add files while another maintains them.
 */
public final class AuditArchive {
  private static final Logger LOG = LoggerFactory.getLogger(AuditArchive.class);
  private static final String GZIP = ".gz";
  private static final int BUFFER_BYTES = 64 << 10;
  private static final Pattern NAME =
      Pattern.compile("(?<log>.+)\\.(?<sequence>\\d{10})-\\d{8}T\\d{6}Z(?:\\.gz)?");
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The highest sequence number accepted at startup. It leaves headroom within ten digits. */
  private static final long MAX_SEQUENCE = 9_000_000_000L;

  private final Path log;
  private final Path directory;
  private final FileIdentity original;
  private final long maxBytes;
  private final Runnable onDeletion;
  private volatile long lastSequence;
  private volatile long lastCompressed;

  private record Segment(Path file, long sequence, long bytes) {}

  AuditArchive(Path log, long maxBytes, Runnable onDeletion) throws IOException {
    this.log = log.toAbsolutePath();
    this.directory = requireNonNull(this.log.getParent());
    this.maxBytes = maxBytes;
    this.onDeletion = onDeletion;
    if (!Files.isWritable(directory)) {
      throw new IOException("--audit-log-size requires a writable directory");
    }
    original = new FileIdentity(directory);
    lastSequence = segments().stream().mapToLong(Segment::sequence).max().orElse(0);
    if (lastSequence > MAX_SEQUENCE) {
      throw new IOException("remove the rotated file with the implausible number " + lastSequence);
    }
  }

  /**
   * Returns the compressed copy of a rotated file if there is one, and otherwise the file itself.
   * Both exist for a moment, or after a crash, and a reader must not count their records twice.
   */
  public static Path locate(Path file) {
    Path compressed = Path.of(file + GZIP);
    return NAME.matcher(file.toString()).matches() && Files.exists(compressed) ? compressed : file;
  }

  static String timestamp() {
    return TIMESTAMP.format(Instant.now());
  }

  /** Renames the log's current file, which must be closed. */
  void takeCurrentFile() throws IOException {
    long sequence = lastSequence + 1;
    Files.move(log, Path.of(String.format(Locale.ROOT, "%s.%010d-%s", log, sequence, timestamp())));
    lastSequence = sequence;
  }

  /** Whether a file has been rotated since all of them were last compressed. */
  boolean hasBacklog() {
    return lastCompressed < lastSequence;
  }

  /** Deletes the oldest files that exceed the limit, and compresses the others. */
  void maintain() {
    long sequence = lastSequence;
    try {
      do {
        prune();
      } while (compressNewest());
      lastCompressed = sequence;
    } catch (IOException | UncheckedIOException e) {
      LOG.warn(
          "Cannot compress or delete the rotated files of {}: {}. Check its directory and free"
              + " space. The next rotation tries again.",
          log,
          e.toString());
    }
  }

  private void prune() throws IOException {
    List<Segment> segments = segments();
    long bytes = segments.stream().mapToLong(Segment::bytes).sum();
    // The newest file stays, even if a single huge write made it exceed the limit.
    for (int i = 0; i < segments.size() - 1 && bytes > maxBytes; i++) {
      Segment oldest = segments.get(i);
      bytes -= oldest.bytes();
      requireInPlace();
      if (Files.deleteIfExists(oldest.file())) {
        onDeletion.run();
        LOG.info("Deleted {} to stay within --audit-log-size.", oldest.file());
      }
    }
  }

  /** Returns false if all files were already compressed. */
  private boolean compressNewest() throws IOException {
    for (Segment segment : Lists.reverse(segments())) {
      if (!segment.file().toString().endsWith(GZIP)) {
        compress(segment.file());
        return true;
      }
    }
    return false;
  }

  /** Deletes the original only once its copy is durable, so it is safe to repeat after a crash. */
  private void compress(Path file) throws IOException {
    requireInPlace();
    Path temp = directory.resolve("." + log.getFileName() + ".pawl-tmp");
    Files.deleteIfExists(temp);
    try {
      try (OutputStream out = OwnerOnly.newOutputStream(temp);
          OutputStream gzip = new GZIPOutputStream(out, BUFFER_BYTES);
          InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
        in.transferTo(gzip);
      }
      DurableFile.sync(temp);
      Files.move(temp, Path.of(file + GZIP), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      ResourceStack.closeAfter(e, () -> Files.deleteIfExists(temp));
      throw e;
    }
    DurableFile.sync(directory);
    Files.delete(file);
  }

  /**
   * Throws unless the path still leads to the directory that it did at startup. The files of a
   * volume that was mounted later are not this archive's to change.
   */
  void requireInPlace() throws IOException {
    if (!original.isInPlace()) {
      throw new IOException(
          directory + " was moved, unmounted or mounted over, so restart the node");
    }
  }

  /** The rotated files, oldest first. */
  private List<Segment> segments() throws IOException {
    List<Segment> segments = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        Matcher name = NAME.matcher(file.toString());
        if (name.matches()
            && log.toString().equals(name.group("log"))
            && Files.isRegularFile(file, NOFOLLOW_LINKS)
            && !hasOriginal(file)) {
          segments.add(new Segment(file, Long.parseLong(name.group("sequence")), Files.size(file)));
        }
      }
    }
    return segments;
  }

  /**
   * Whether a crash has left a compressed copy next to its original, which is then compressed
   * again.
   */
  private static boolean hasOriginal(Path file) {
    return file.toString().endsWith(GZIP)
        && Files.isRegularFile(
            file.resolveSibling(MoreFiles.getNameWithoutExtension(file)), NOFOLLOW_LINKS);
  }
}
