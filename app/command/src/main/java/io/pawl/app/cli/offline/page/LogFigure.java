// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.DETAILS;
import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.FIGCAPTION;
import static io.pawl.app.cli.offline.page.Tag.FIGURE;
import static io.pawl.app.cli.offline.page.Tag.SUMMARY;

import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.LogOutline;
import io.pawl.app.cli.offline.report.SpanContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Draws the log as a strip of [tiles][LogTile]. Neighboring tiles under the same keys form a band,
/// whose title names those keys. Entries that the disk lacks get a tile too, so that a gap cannot
/// be overlooked. A long log is folded below its [LogOverview].
final class LogFigure {
  private LogFigure() {}

  static Element draw(DiskReport report) {
    Optional<LogOutline> log = report.exposed().log().filter(outline -> outline.entries() > 0);
    if (log.isEmpty()) {
      return Labels.absent("This disk has no readable log entry.");
    }
    Element figure =
        FIGURE.with(
            FIGCAPTION.with(
                "The Raft log, oldest entry first. A commit, drawn dark, holds the encrypted writes of"
                    + " a transaction. Its nonce is not encrypted, and identifies the process that"
                    + " wrote it. The nonce is slot | epoch | counter, where the slot belongs to a"
                    + " node, and the epoch to one run of that node."));
    List<Element> bands = bands(report, log.get());
    int tiles = log.get().spans().size();
    boolean hasTileForEachEntry = log.get().entries() == tiles;
    if (hasTileForEachEntry) {
      figure.addAll(bands);
    } else {
      String summary =
          "Show all %s, in %s"
              .formatted(Words.count(log.get().entries(), "entry"), Words.count(tiles, "tile"));
      figure
          .add(LogOverview.draw(log.get()))
          .add(DETAILS.with(SUMMARY.with(summary)).addAll(bands));
    }
    return figure.add(
        Labels.note(
            "The other entries are not encrypted. A claim, with which a conflicting"
                + " transaction asks for its turn, is counted as a commit."));
  }

  /// Starts a new band wherever the keys change.
  private static List<Element> bands(DiskReport report, LogOutline log) {
    List<Element> bands = new ArrayList<>();
    List<LogOutline.Span> spans = log.spans();
    int start = 0;
    for (int end = 1; end <= spans.size(); end++) {
      if (end == spans.size() || !spans.get(end).keys().equals(spans.get(start).keys())) {
        bands.add(band(report, log, start, end));
        start = end;
      }
    }
    return bands;
  }

  /// Draws the spans from `start` to just before `end`, which have the same keys.
  private static Element band(DiskReport report, LogOutline log, int start, int end) {
    List<Long> keys = log.spans().get(start).keys();
    Element title = DIV.styled("band-title").add(keys.isEmpty() ? "Under no key" : "Under ");
    keys.forEach(key -> title.add(Labels.raftKey(key)).add(" "));

    Element tiles = DIV.styled("tiles");
    for (int position = start; position < end; position++) {
      LogOutline.Span span = log.spans().get(position);
      long expectedIndex = position == 0 ? 0 : log.spans().get(position - 1).lastIndex() + 1;
      if (expectedIndex < span.firstIndex()) {
        tiles.add(gap(report.exposed(), expectedIndex, span.firstIndex() - 1));
      }
      tiles.add(LogTile.draw(span, log.events().items(), contentAt(report, position)));
    }
    return DIV.styled("band").add(title).add(tiles);
  }

  private static Optional<SpanContent> contentAt(DiskReport report, int position) {
    return report
        .decrypted()
        .map(DiskReport.Decrypted::log)
        .filter(log -> position < log.size())
        .map(log -> log.get(position));
  }

  /// Draws absent entries. They are no damage if the log starts late, and a snapshot covers them.
  private static Element gap(DiskReport.Exposed disk, long first, long last) {
    boolean isCompacted =
        first == 0
            && disk.snapshots().items().stream().anyMatch(snapshot -> snapshot.index() >= last);
    return DIV.styled("tile gap")
        .add(DIV.styled("index").add(Words.range("entry", first, last)))
        .add(
            isCompacted
                ? DIV.with("Deleted. The snapshot has their effect.")
                : Labels.damage("Missing or damaged"));
  }
}
