// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.OwnerOnly;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// One node's backups of one cluster, in a directory that others may share. They are named
/// `NODE-CLUSTER-SEQUENCE-TIME.backup`.
///
/// A backup does not record when it was written, and anyone can give an old one a new name. So a
/// *ledger* on the data disk lists the backups that this node has published, oldest first, each as
/// a line `FINGERPRINT NAME`. Only a file that matches its line is the node's own.
final class BackupSeries {
  /// The highest sequence number that fits the nine digits of a name.
  private static final long MAX_SEQUENCE = 999_999_999;

  /// How many of the latest lines stay in the ledger even if their files are not found.
  private static final int RECENT_LINES = 1000;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /// A fingerprint covers this much of a backup. That tells different states apart, because a
  /// backup starts with the position of its last entry. It does not tell members apart, because
  /// encryption is deterministic, and their backups of the same state are identical.
  private static final int FINGERPRINTED_BYTES = 64 << 10;

  private static final Pattern FINGERPRINT = Pattern.compile("\\p{XDigit}{64}");

  private final Path directory;
  private final Supplier<Path> ledger;
  private final NodeName node;
  private final String prefix;
  private final Pattern namePattern;

  /// A file that is named like a backup of this series, and the numbers in its name.
  record Entry(Path file, long sequence, Instant time) {}

  BackupSeries(Path directory, Supplier<Path> ledger, NodeName node, ClusterId cluster) {
    this.directory = directory;
    this.ledger = ledger;
    this.node = node;
    this.prefix = node.value() + "-" + cluster;
    this.namePattern = Pattern.compile(Pattern.quote(prefix) + "-(\\d{6,9})-(\\w+)\\.backup");
  }

  /// The newest of this node's own backups.
  Optional<Entry> latest() throws IOException {
    return Optional.ofNullable(ownBackups().lastEntry()).map(Map.Entry::getValue);
  }

  /// Copies a file into the series. It appears under its name only once it is durable and verified,
  /// and never replaces another, which a clone of this node may have just published.
  Path publish(Path source, Instant time, Consumer<Path> verifier) throws IOException {
    long highest = filesInSeries().stream().mapToLong(Entry::sequence).max().orElse(0);
    long sequence = Math.min(highest + 1, MAX_SEQUENCE);
    Path target =
        directory.resolve(
            String.format(Locale.ROOT, "%s-%06d-%s.backup", prefix, sequence, TIME.format(time)));
    // Update the ledger first. If a crash leaves a partial file, its line then lets prune find it.
    String fingerprint = fingerprint(source);
    List<String> lines = new ArrayList<>(linesToKeep());
    lines.add(fingerprint + " " + target.getFileName());
    writeLedger(lines);
    Path partial = partial(fingerprint);
    try (InputStream in = Files.newInputStream(source, LinkOption.NOFOLLOW_LINKS)) {
      try (OutputStream out = OwnerOnly.newOutputStream(partial)) {
        in.transferTo(out);
      }
      DurableFile.sync(partial);
      verifier.accept(partial);
      Files.move(partial, target);
    } finally {
      Files.deleteIfExists(partial);
    }
    DurableFile.sync(directory);
    return target;
  }

  /// Deletes all but the newest of this node's own backups, and any partial file left by a crash.
  void prune(long keep) throws IOException {
    for (String line : ledgerLines()) {
      Matcher fingerprint = FINGERPRINT.matcher(line);
      if (fingerprint.lookingAt()) {
        Files.deleteIfExists(partial(fingerprint.group()));
      }
    }
    Map<String, Entry> own = ownBackups();
    List<String> oldest = own.keySet().stream().limit(Math.max(0, own.size() - keep)).toList();
    for (String line : oldest) {
      Files.deleteIfExists(requireNonNull(own.get(line)).file());
    }
    if (!oldest.isEmpty()) {
      // Forget these backups, so that a copy that an operator brings back is not pruned again.
      writeLedger(ledgerLines().stream().filter(line -> !oldest.contains(line)).toList());
    }
  }

  private void writeLedger(List<String> lines) throws IOException {
    DurableFile.replace(ledger.get(), Bytes.utf8(String.join("\n", lines) + "\n"));
  }

  /// The temporary name of a backup. It includes the node, because another member may be publishing
  /// an identical backup.
  private Path partial(String fingerprint) {
    return directory.resolve("." + node.value() + "-" + fingerprint + ".pawl-tmp");
  }

  /// This node's own backups, oldest first, by their lines in the ledger.
  private SequencedMap<String, Entry> ownBackups() throws IOException {
    List<Entry> files = filesInSeries();
    SequencedMap<String, Entry> own = new LinkedHashMap<>();
    for (String line : ledgerLines()) {
      files.stream().filter(it -> matches(line, it.file())).forEach(it -> own.put(line, it));
    }
    return own;
  }

  /// Returns the lines of this node's own backups, and the most recent other lines. A line without
  /// a file is not dropped at once, because the backup disk may only be unmounted.
  private List<String> linesToKeep() throws IOException {
    Set<String> own = ownBackups().keySet();
    List<String> lines = ledgerLines();
    return IntStream.range(0, lines.size())
        .filter(i -> own.contains(lines.get(i)) || lines.size() - i <= RECENT_LINES)
        .mapToObj(lines::get)
        .toList();
  }

  private List<String> ledgerLines() throws IOException {
    Path file = ledger.get();
    // Every byte is valid in this charset, so damage only makes a line match no file.
    return Files.exists(file)
        ? new String(SectorReader.readAll(file), ISO_8859_1).lines().toList()
        : List.of();
  }

  private static boolean matches(String line, Path file) {
    try {
      return line.endsWith(" " + file.getFileName()) && line.startsWith(fingerprint(file));
    } catch (IOException _) {
      return false;
    }
  }

  private static String fingerprint(Path file) throws IOException {
    return MoreFiles.asByteSource(file, LinkOption.NOFOLLOW_LINKS)
        .slice(0, FINGERPRINTED_BYTES)
        .hash(Hashing.sha256())
        .toString();
  }

  /// The files that are named like backups of this series, from any writer, by sequence number.
  private List<Entry> filesInSeries() throws IOException {
    return MoreFiles.listFiles(directory).stream()
        .flatMap(file -> parse(file).stream())
        .sorted(Comparator.comparingLong(Entry::sequence).thenComparing(Entry::time))
        .toList();
  }

  private Optional<Entry> parse(Path file) {
    Matcher name = namePattern.matcher(String.valueOf(file.getFileName()));
    if (!name.matches() || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Entry(file, Long.parseLong(name.group(1)), TIME.parse(name.group(2), Instant::from)));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
