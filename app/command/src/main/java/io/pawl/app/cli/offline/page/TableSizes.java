// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.CODE;
import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.FIGCAPTION;
import static io.pawl.app.cli.offline.page.Tag.FIGURE;
import static io.pawl.app.cli.offline.page.Tag.SPAN;
import static java.util.Comparator.comparingLong;

import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.StateOutline;
import java.util.List;

/// Lists the tables in the store or the snapshot, largest first.
final class TableSizes {
  private TableSizes() {}

  /// Draws nothing without the KEK.
  static Element draw(DiskReport report) {
    return report
        .decrypted()
        .flatMap(DiskReport.Decrypted::state)
        .filter(state -> !state.tables().isEmpty())
        .map(TableSizes::draw)
        .orElseGet(DIV::with);
  }

  private static Element draw(StateOutline state) {
    String title = "The tables, as of entry " + Words.number(state.appliedIndex()) + ",";
    Element caption =
        FIGCAPTION.with(Labels.needsKek(title)).add(" from ").add(CODE.with(state.source()));
    caption.add(
        ". Later commits are only in the log. The tables whose names start with ! are Pawl's own.");
    Element figure = FIGURE.styled("needs-kek").add(caption);
    if (!state.isComplete()) {
      figure.add(Labels.damage("Damage hides some rows."));
    }
    return figure.add(list(state.tables()));
  }

  private static Element list(Bounded<StateOutline.Table> tables) {
    List<StateOutline.Table> largestFirst =
        tables.items().stream()
            .sorted(comparingLong(StateOutline.Table::bytes).reversed())
            .toList();
    long largest = tables.items().stream().mapToLong(StateOutline.Table::bytes).max().orElse(0);
    return new FoldingTable("tables", "Table", "Rows", "Size", "")
        .draw(new Bounded<>(largestFirst, tables.omitted()), table -> row(table, largest));
  }

  private static List<Element> row(StateOutline.Table table, long largest) {
    return List.of(
        CODE.with(table.name()),
        SPAN.with(Words.number(table.rows())),
        SPAN.with(Words.size(table.bytes())),
        Labels.bar(table.bytes(), largest));
  }
}
