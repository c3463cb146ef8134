// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.backup;

import com.google.common.io.MoreFiles;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One node's backups of one cluster, in a directory that others may share. They are named {@code
 * NODE-CLUSTER-SEQUENCE-TIME.backup}, and ordered by sequence number, so that a wrong clock cannot
 * make the newest one look old.
 */
final class BackupSeries {
  private static final long MAX_SEQUENCE = 999_999_999;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private final Path directory;
  private final String prefix;
  private final Pattern names;

  record Entry(Path file, long sequence, Instant time) {}

  BackupSeries(Path directory, NodeName node, ClusterId cluster) {
    this.directory = directory;
    this.prefix = node.value() + "-" + cluster;
    this.names = Pattern.compile(Pattern.quote(prefix) + "-(\\d{6,9})-(\\w+)\\.backup");
  }

  Optional<Entry> latest() throws IOException {
    return newestFirst().stream().findFirst();
  }

  /**
   * Copies a file into the series. It appears under its name only once it is durable and verified.
   */
  Path publish(Path source, Instant time, Consumer<Path> verifier) throws IOException {
    long sequence = 1 + latest().map(Entry::sequence).orElse(0L);
    if (sequence > MAX_SEQUENCE) {
      throw new IOException("Remove the backup with the implausible number " + MAX_SEQUENCE);
    }
    Path target =
        directory.resolve(
            String.format(Locale.ROOT, "%s-%06d-%s.backup", prefix, sequence, TIME.format(time)));
    try (InputStream in = Files.newInputStream(source, LinkOption.NOFOLLOW_LINKS)) {
      try (OutputStream out = OwnerOnly.newOutputStream(partial())) {
        in.transferTo(out);
      }
      DurableFile.sync(partial());
      verifier.accept(partial());
      Files.move(partial(), target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(partial());
    }
    DurableFile.sync(directory);
    return target;
  }

  /** Deletes all but the newest backups, and any partial files left by a crash. */
  void prune(long keep) throws IOException {
    Files.deleteIfExists(partial());
    for (Entry old : newestFirst().stream().skip(keep).toList()) {
      Files.deleteIfExists(old.file());
    }
  }

  private Path partial() {
    return directory.resolve("." + prefix + ".pawl-tmp");
  }

  private List<Entry> newestFirst() throws IOException {
    return MoreFiles.listFiles(directory).stream()
        .flatMap(file -> parse(file).stream())
        .sorted(Comparator.comparingLong(Entry::sequence).reversed())
        .toList();
  }

  private Optional<Entry> parse(Path file) {
    Matcher name = names.matcher(String.valueOf(file.getFileName()));
    if (!name.matches() || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Entry(file, Long.parseLong(name.group(1)), TIME.parse(name.group(2), Instant::from)));
    } catch (DateTimeParseException foreign) {
      return Optional.empty();
    }
  }
}
