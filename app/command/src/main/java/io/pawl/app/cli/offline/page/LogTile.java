// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.CODE;
import static io.pawl.app.cli.offline.page.Tag.DIV;

import io.pawl.app.cli.offline.report.LogOutline;
import io.pawl.app.cli.offline.report.SpanContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Draws one entry of the log, or one span of neighboring entries if the log is long.
final class LogTile {
  private static final int MAX_WRITERS = 5;
  private static final int MAX_TABLES = 3;

  private LogTile() {}

  /// @param events those of the whole log
  /// @param content empty without the KEK
  static Element draw(
      LogOutline.Span span, List<LogOutline.Event> events, Optional<SpanContent> content) {
    long commits = span.commands().getOrDefault(LogOutline.Kind.ENCRYPTED, 0L);
    String terms = Words.range("term", span.firstTerm(), span.lastTerm());
    String entries = Words.range("entry", span.firstIndex(), span.lastIndex());
    Element tile =
        DIV.styled(commits > 0 ? "tile commit" : "tile")
            .set(Element.Attribute.TITLE, terms + ", " + Words.size(span.bytes()))
            .add(DIV.styled("index").add(entries));
    if (commits > 0) {
      tile.addAll(
          commits == 1 && span.writers().size() == 1
              ? oneCommit(span.writers().getFirst())
              : manyCommits(commits, span.writers()));
    }
    content.map(LogTile::decryptedLines).ifPresent(tile::addAll);
    tile.addAll(otherCommands(span, events));

    long indexes = span.lastIndex() - span.firstIndex() + 1;
    long unreadable = indexes - span.entries();
    if (unreadable > 0) {
      tile.add(Labels.damage(Words.number(unreadable) + " missing or damaged"));
    }
    long unverified = content.map(it -> span.entries() - it.authenticEntries()).orElse(0L);
    if (unverified > 0) {
      tile.add(Labels.damage(Words.number(unverified) + " not authenticated"));
    }
    return tile;
  }

  private static List<Element> oneCommit(LogOutline.Writes writes) {
    return List.of(
        process(writes),
        Labels.nonces(
            writes.slot(), writes.epoch(), writes.lowestCounter(), writes.highestCounter()),
        DIV.with(Words.size(writes.bytes())));
  }

  private static List<Element> manyCommits(long commits, List<LogOutline.Writes> writers) {
    List<Element> lines = new ArrayList<>();
    lines.add(DIV.with(Words.count(commits, "commit")));
    List<LogOutline.Writes> shown = writers.stream().limit(MAX_WRITERS).toList();
    shown.forEach(writes -> lines.add(process(writes)));
    if (shown.stream().mapToLong(LogOutline.Writes::count).sum() < commits) {
      lines.add(DIV.with("and others"));
    }
    return lines;
  }

  private static Element process(LogOutline.Writes writes) {
    return Labels.process(writes.name(), writes.slot(), writes.epoch());
  }

  private static List<Element> decryptedLines(SpanContent content) {
    List<Element> lines = new ArrayList<>();
    if (content.commits() > 0) {
      Element rows = Labels.needsKek(Words.count(content.rowsWritten(), "row"));
      if (!content.tables().isEmpty()) {
        rows.add(" in ")
            .add(
                CODE.with(String.join(", ", content.tables().stream().limit(MAX_TABLES).toList())));
      }
      lines.add(DIV.with(content.tables().size() > MAX_TABLES ? rows.add(" and others") : rows));
    }
    if (content.claims() > 0) {
      lines.add(
          DIV.with(
              Labels.needsKek(
                  Words.count(content.claims(), "claim") + " for a turn, writing nothing")));
    }
    return lines;
  }

  /// Describes the unencrypted command of a single entry, and only counts those of a longer span.
  private static List<Element> otherCommands(LogOutline.Span span, List<LogOutline.Event> events) {
    Map<LogOutline.Kind, Long> commands = new TreeMap<>(span.commands());
    commands.remove(LogOutline.Kind.ENCRYPTED);
    List<Element> lines = new ArrayList<>();
    commands.forEach((kind, count) -> {
      if (count > 1 || span.entries() > 1) {
        lines.add(DIV.with(nameOf(kind) + " × " + Words.number(count)));
      } else if (kind == LogOutline.Kind.CONFIGURATION) {
        // Every new leader repeats the members, whose IDs would distract from the commits.
        lines.add(
            DIV.styled("note").add("list of members, in term " + Words.number(span.firstTerm())));
      } else {
        lines.add(DIV.with(describe(kind, span.firstIndex(), events)));
      }
    });
    return lines;
  }

  private static String describe(LogOutline.Kind kind, long index, List<LogOutline.Event> events) {
    return events.stream()
        .filter(event -> event.index() == index && event.kind() == kind)
        .map(LogOutline.Event::description)
        .findFirst()
        .orElseGet(() -> nameOf(kind));
  }

  private static String nameOf(LogOutline.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
