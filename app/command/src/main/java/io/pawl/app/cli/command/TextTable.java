// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Formats rows as a plain-text table with aligned columns.
public final class TextTable {
  private static final String COLUMN_SEPARATOR = "  ";

  private TextTable() {}

  /// Returns a header line followed by one line per row.
  ///
  /// @param header the comma-separated column names
  /// @param cells extracts a row's cells. Null and empty cells are shown as a hyphen
  public static <T> String format(
      String header, List<T> rows, Function<T, List<? extends @Nullable Object>> cells) {
    List<List<String>> lines = new ArrayList<>();
    lines.add(Splitter.on(',').trimResults().splitToList(header));
    rows.forEach(row -> lines.add(cells.apply(row).stream().map(TextTable::formatCell).toList()));
    List<Integer> widths =
        IntStream.range(0, lines.getFirst().size())
            .mapToObj(n -> lines.stream().mapToInt(line -> line.get(n).length()).max().orElse(0))
            .toList();
    return lines.stream().map(line -> align(line, widths)).collect(Collectors.joining("\n"));
  }

  private static String formatCell(@Nullable Object cell) {
    if (cell == null || cell.equals("")) {
      return "-";
    }
    // Other nodes choose some cells, such as the names of members, and must not control the
    // terminal.
    return CharMatcher.javaIsoControl().replaceFrom(cell.toString(), ' ');
  }

  private static String align(List<String> cells, List<Integer> widths) {
    return IntStream.range(0, cells.size())
        .mapToObj(n -> Strings.padEnd(cells.get(n), widths.get(n), ' '))
        .collect(Collectors.joining(COLUMN_SEPARATOR))
        .stripTrailing();
  }
}
