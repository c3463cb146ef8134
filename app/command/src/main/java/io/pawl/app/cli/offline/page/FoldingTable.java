// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.DETAILS;
import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.SUMMARY;
import static io.pawl.app.cli.offline.page.Tag.TABLE;
import static io.pawl.app.cli.offline.page.Tag.TD;
import static io.pawl.app.cli.offline.page.Tag.TH;
import static io.pawl.app.cli.offline.page.Tag.TR;

import io.pawl.app.cli.offline.report.Bounded;
import java.util.List;
import java.util.function.Function;

/// A table that stays short. It shows its first few rows, and the reader can unfold the rest. A
/// note says how many more the report has left out.
final class FoldingTable {
  private static final int UNFOLDED_ROWS = 12;

  private final String cssClass;
  private final List<String> headings;

  /// @param cssClass the CSS class that sets the widths of the columns
  FoldingTable(String cssClass, String... headings) {
    this.cssClass = cssClass;
    this.headings = List.of(headings);
  }

  /// @param cellsOf returns the content of an item's cells, one for each heading
  <T> Element draw(Bounded<T> list, Function<T, List<Element>> cellsOf) {
    List<Element> rows = list.items().stream().map(cellsOf).map(FoldingTable::row).toList();
    int fold = Math.min(UNFOLDED_ROWS, rows.size());
    Element header = TR.with().addAll(headings.stream().map(TH::with).toList());
    Element listing = DIV.with(TABLE.styled(cssClass).add(header).addAll(rows.subList(0, fold)));
    if (fold < rows.size()) {
      listing.add(
          DETAILS.with(
              SUMMARY.with("Show " + Words.number(rows.size() - fold) + " more"),
              TABLE.styled(cssClass).addAll(rows.subList(fold, rows.size()))));
    }
    if (list.omitted() > 0) {
      listing.add(Labels.note("This list omits " + Words.number(list.omitted()) + " more."));
    }
    return listing;
  }

  <T> Element draw(List<T> list, Function<T, List<Element>> cellsOf) {
    return draw(new Bounded<>(list, 0), cellsOf);
  }

  private static Element row(List<Element> cells) {
    return TR.with().addAll(cells.stream().map(TD::with).toList());
  }
}
