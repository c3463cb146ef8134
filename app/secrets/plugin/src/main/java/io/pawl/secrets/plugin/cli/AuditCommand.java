// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TimeArguments;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.audit.file.AuditArchive;
import io.pawl.secrets.server.service.access.NamedPrincipal;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Search the audit logs written by `pawl serve --audit-log`.",
      "Each member logs only the requests that it served, so pass the logs of all members."
    },
    footer = "pawl audit audit-*.log* --name secret/app/db --since yesterday")
final class AuditCommand extends PawlCommand {
  private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Audit log files to search, plain or compressed with gzip.")
  private List<Path> files = List.of();

  @Option(
      names = "--name",
      paramLabel = "PREFIX",
      description = "Show only requests for paths that start with PREFIX, such as secret/app/.")
  private String name = "";

  @Option(
      names = "--caller",
      paramLabel = "PRINCIPAL",
      description =
          "Show only requests made by this principal or person, or with the token that has this ID.")
  private @Nullable String caller;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Show only requests since TIME: today, yesterday, an age (2h), a date (2026-12-24) or a"
              + " timestamp (2026-12-24T08:00:00Z).")
  private @Nullable String since;

  @Override
  protected Stream<AuditRecord> run(Console console) throws IOException {
    Instant from = parseArgument(this::earliestTime);
    var unused = parseArgument(() -> Optional.ofNullable(caller).flatMap(NamedPrincipal::parse));
    List<AuditRecord> entries = new ArrayList<>();
    AuditPathFilter paths = new AuditPathFilter(name);
    SortedMap<String, NamedPrincipal> callers = new TreeMap<>();
    for (Path file : files.stream().map(AuditArchive::locate).distinct().toList()) {
      try (InputStream in = open(file);
          BufferedReader lines = decode(in)) {
        requireAuditLog(file, lines);
        lines
            .lines()
            .flatMap(line -> parse(file, line, console).stream())
            .filter(
                entry -> {
                  // Both filters learn from every record, so neither may skip the other.
                  boolean hasPath = name.isEmpty() || paths.matches(entry);
                  boolean hasCaller = caller == null || isFrom(caller, entry, callers);
                  return hasPath && hasCaller && !entry.time().isBefore(from);
                })
            .forEach(entries::add);
      } catch (UncheckedIOException e) {
        throw unreadable(file, e.getCause());
      } catch (EOFException | ZipException e) {
        throw unreadable(file, e);
      }
    }
    if (caller != null) {
      requireOnePrincipal(caller, callers, console);
    }
    Optional<String> meant = paths.suggestion();
    if (meant.isPresent()) {
      throw usageError(
          "No record has the path %s. A path starts with its mount: try --name %s"
              .formatted(name, meant.get()));
    }
    if (entries.isEmpty()) {
      console.warn("No record matches.");
    }
    return entries.stream().sorted(Comparator.comparing(AuditRecord::time));
  }

  private Instant earliestTime() {
    return since == null
        ? Instant.MIN
        : TimeArguments.parseTime(since, Instant.now(), ZoneId.systemDefault());
  }

  private InputStream open(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw usageError("%s is a directory. Specify the audit log files in it.".formatted(file));
    }
    // A rotated file may have been compressed since the search began.
    return Files.newInputStream(AuditArchive.locate(file));
  }

  /** Returns a reader that, unlike {@link Files#lines}, tolerates truncated UTF-8. */
  private static BufferedReader decode(InputStream file) throws IOException {
    PushbackInputStream in = new PushbackInputStream(file, GZIP_MAGIC.length);
    byte[] magic = in.readNBytes(GZIP_MAGIC.length);
    in.unread(magic);
    return new BufferedReader(
        new InputStreamReader(
            Arrays.equals(magic, GZIP_MAGIC) ? new GZIPInputStream(in) : in, UTF_8));
  }

  /** Rejects a file that is not an audit log, where no matches would wrongly imply no access. */
  private void requireAuditLog(Path file, BufferedReader lines) throws IOException {
    lines.mark(1);
    int first = lines.read();
    lines.reset();
    if (first >= 0 && first != '{' && first != '\n') {
      throw usageError(
          "%s is not an audit log. To scan for nonce reuse, use `pawl check-nonces`."
              .formatted(file));
    }
  }

  private ParameterException unreadable(Path file, @Nullable IOException cause) {
    return usageError(
        "Cannot read all of %s: %s. Copy it again, or leave it out.".formatted(file, cause));
  }

  /**
   * Whether the caller made a request. Collects in {@code callers} every principal that matches.
   */
  private static boolean isFrom(
      String caller, AuditRecord entry, Map<String, NamedPrincipal> callers) {
    NamedPrincipal principal = NamedPrincipal.of(entry.principal(), entry.displayName());
    if (principal.answersTo(caller)) {
      callers.putIfAbsent(principal.name(), principal);
      return true;
    }
    return entry.token().filter(caller::equals).isPresent();
  }

  private static void requireOnePrincipal(
      String caller, Map<String, NamedPrincipal> callers, Console console) {
    if (callers.size() > 1) {
      throw AccessError.PRINCIPAL_AMBIGUOUS.fault(
          "%s may mean the %s.", caller, Joiner.on(" or the ").join(callers.values()));
    }
    callers.keySet().stream()
        .filter(principal -> !principal.equals(caller) && NamedPrincipal.parse(caller).isEmpty())
        .forEach(
            principal ->
                console.warn(
                    "%s is the principal %s. To include requests under other names, search for that."
                        .formatted(caller, principal)));
  }

  /** Parses a line, or skips it with a warning: a full disk can leave a line truncated. */
  private static Optional<AuditRecord> parse(Path file, String line, Console console) {
    try {
      return Optional.of(Json.readResponse(line.getBytes(UTF_8), AuditRecord.class));
    } catch (Fault malformed) {
      console.warn("%s: skipping a truncated or malformed line.".formatted(file));
      return Optional.empty();
    }
  }
}
