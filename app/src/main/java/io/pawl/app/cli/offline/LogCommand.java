// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.adapters.ratis.sealed.LogVisitor;
import io.pawl.adapters.ratis.sealed.StoredEntry;
import io.pawl.adapters.ratis.sealed.StoredLog;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TextTable;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that examine the logs of Ratis applications. */
@Command(
    name = "log",
    description = "Examine the Raft log of any Apache Ratis application.",
    footer = "pawl log scan /var/lib/app/raft",
    subcommands = LogCommand.Scan.class)
public final class LogCommand extends PawlCommand {

  /** Counts entries without printing their data. Safe to use while the server is running. */
  @Command(
      name = "scan",
      description =
          "Count a Ratis log's encrypted and plaintext entries. Read-only; needs no keys.",
      footer = "pawl log scan --require-sealed /var/lib/app/raft")
  static final class Scan extends PawlCommand {
    @Option(
        names = "--require-sealed",
        description = "Exit with code 11 if any entry is in plaintext.")
    private boolean requireSealed;

    @Parameters(
        arity = "1..*",
        paramLabel = "DIRECTORY",
        description = "Storage directory of a Ratis server, or of one of its Raft groups.")
    private List<Path> directories = new ArrayList<>();

    @Override
    protected Stream<Logs> run(Console console) throws IOException {
      List<Log> logs = new ArrayList<>();
      List<Problem> problems = new ArrayList<>();
      for (Path directory : directories) {
        List<StoredLog> storedLogs =
            Files.isDirectory(directory) ? StoredLog.in(directory) : List.of();
        if (storedLogs.isEmpty()) {
          throw usageError("No Ratis log found in %s.".formatted(directory));
        }
        for (StoredLog stored : storedLogs) {
          Counter counter = new Counter(stored.directory(), problems);
          stored.read(counter);
          logs.add(counter.log());
        }
      }
      for (Log log : logs) {
        if (requireSealed && log.plain > 0) {
          problems.add(
              new Problem(
                  Sentinel.LOG_NOT_SEALED.name(),
                  "%s has %s plaintext entries, at indexes %s."
                      .formatted(log.directory, log.plain, log.plainIndexes())));
        }
      }
      return Stream.of(new Logs(logs, problems));
    }
  }

  private record Key(long id, long sealed) {}

  /**
   * The entry counts of one Raft group's log.
   *
   * @param group the name of the log's directory, which Ratis derives from the group ID
   * @param other the number of entries without application data, such as configuration changes
   */
  private record Log(
      String group,
      long sealed,
      long plain,
      @Nullable Long firstPlain,
      @Nullable Long lastPlain,
      long other,
      List<Key> keys,
      String directory) {

    @Nullable String plainIndexes() {
      return plain == 0 ? null : "%s to %s".formatted(firstPlain, lastPlain);
    }

    List<? extends @Nullable Object> cells() {
      String byKey =
          keys.stream()
              .map(key -> "%s: %s".formatted(key.id, key.sealed))
              .collect(Collectors.joining(", "));
      return Arrays.asList(group, sealed, plain, plainIndexes(), other, byKey);
    }
  }

  private record Logs(List<Log> groups, List<Problem> problems) implements IExitCodeGenerator {
    @Override
    public int getExitCode() {
      return Problem.exitCode(problems);
    }

    @Override
    public String toString() {
      String table =
          TextTable.format(
              "GROUP, ENCRYPTED, PLAINTEXT, PLAINTEXT INDEXES, OTHER, ENCRYPTED PER KEY",
              groups,
              Log::cells);
      return Stream.concat(Stream.of(table), problems.stream())
          .map(Object::toString)
          .collect(Collectors.joining("\n"));
    }
  }

  private static final class Counter implements LogVisitor {
    private final Path directory;
    private final List<Problem> problems;
    private final SortedMap<DekId, Long> sealed = new TreeMap<>();
    private final LongSummaryStatistics plain = new LongSummaryStatistics();
    private long other;
    private String segmentName = "";

    private Counter(Path directory, List<Problem> problems) {
      this.directory = directory;
      this.problems = problems;
    }

    private Log log() {
      boolean hasPlain = plain.getCount() > 0;
      return new Log(
          String.valueOf(directory.toAbsolutePath().normalize().getFileName()),
          sealed.values().stream().mapToLong(Long::longValue).sum(),
          plain.getCount(),
          hasPlain ? plain.getMin() : null,
          hasPlain ? plain.getMax() : null,
          other,
          sealed.entrySet().stream()
              .map(key -> new Key(key.getKey().value(), key.getValue()))
              .toList(),
          directory.toString());
    }

    @Override
    public void segment(String name) {
      segmentName = name;
    }

    @Override
    public void entry(StoredEntry entry) {
      Optional<DekId> key = entry.key();
      if (key.isPresent()) {
        sealed.merge(key.get(), 1L, Long::sum);
      } else if (entry.hasData()) {
        plain.accept(entry.index());
      } else {
        other++;
      }
    }

    @Override
    public void damaged(long offset, String reason) {
      problems.add(
          new Problem(
              Sentinel.LOG_DAMAGED.name(),
              "%s in %s, at offset %s: %s".formatted(segmentName, directory, offset, reason)));
    }
  }
}
