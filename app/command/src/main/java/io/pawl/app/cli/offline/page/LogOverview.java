// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.RECT;
import static io.pawl.app.cli.offline.page.Tag.SPAN;
import static io.pawl.app.cli.offline.page.Tag.SVG;

import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.LogOutline;
import java.util.List;
import java.util.Optional;

/// Summarizes a log that has too many entries for a tile each. Every process gets a row, with a bar
/// for each span of the log. The height of the bar is the process's share of the commits in that
/// span.
final class LogOverview {
  /// Keeps a process's only commit visible beside a busy one.
  private static final double MIN_BAR_HEIGHT = 0.15;

  private final List<LogOutline.Span> spans;

  private record Writer(long key, String slot, Optional<String> name, int epoch) {
    static Writer of(LogOutline.Writes writes) {
      return new Writer(writes.key(), writes.slot(), writes.name(), writes.epoch());
    }
  }

  private LogOverview(LogOutline log) {
    this.spans = log.spans();
  }

  /// @param log must have an entry
  static Element draw(LogOutline log) {
    Element overview = DIV.with(new LogOverview(log).tableOfWriters());
    if (!log.events().isEmpty()) {
      overview.add(
          new FoldingTable("events", "Entry", "Unencrypted command, newest first")
              .draw(
                  new Bounded<>(log.events().items().reversed(), log.events().omitted()),
                  event ->
                      List.of(
                          SPAN.with(Words.number(event.index())), SPAN.with(event.description()))));
    }
    return overview;
  }

  private Element tableOfWriters() {
    List<Writer> writers =
        spans.stream().flatMap(span -> span.writers().stream()).map(Writer::of).distinct().toList();
    String axisHeading =
        "Where in "
            + Words.range("entry", spans.getFirst().firstIndex(), spans.getLast().lastIndex());
    Element listing =
        new FoldingTable("overview", "Under", "Process", "Commits", axisHeading)
            .draw(writers, this::row);
    if (spans.stream().anyMatch(span -> span.writers().size() == LogOutline.Span.MAX_WRITERS)) {
      listing.add(
          Labels.note("So many processes wrote at once that some commits may not be counted."));
    }
    return listing;
  }

  private List<Element> row(Writer writer) {
    Element bars = SVG.styled("activity");
    long total = 0;
    for (int position = 0; position < spans.size(); position++) {
      LogOutline.Span span = spans.get(position);
      long commits =
          span.writers().stream()
              .filter(writes -> Writer.of(writes).equals(writer))
              .mapToLong(LogOutline.Writes::count)
              .sum();
      if (commits > 0) {
        long commitsOfAll = span.commands().getOrDefault(LogOutline.Kind.ENCRYPTED, commits);
        bars.add(bar(position, Math.max(MIN_BAR_HEIGHT, (double) commits / commitsOfAll)));
      }
      total += commits;
    }
    return List.of(
        Labels.raftKey(writer.key()),
        Labels.process(writer.name(), writer.slot(), writer.epoch()),
        SPAN.with(Words.number(total)),
        bars);
  }

  private Element bar(int position, double height) {
    return RECT.with()
        .setFraction(Element.Attribute.X, (double) position / spans.size())
        .setFraction(Element.Attribute.Y, 1 - height)
        .setFraction(Element.Attribute.WIDTH, 1.0 / spans.size())
        .setFraction(Element.Attribute.HEIGHT, height);
  }
}
