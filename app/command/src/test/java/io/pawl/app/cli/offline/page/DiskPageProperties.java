// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Checks the escaping without a browser, so that every build does.
final class DiskPageProperties {
  /// A tag with its attributes, whose values are quoted, or else a stray delimiter.
  private static final Pattern MARKUP = Pattern.compile("<[^<>\"]*(\"[^<>\"]*\"[^<>\"]*)*>|[<>\"]");

  @Property(tries = 10)
  void no_name_on_a_disk_changes_the_markup(@ForAll("attacks") String attack) {
    // The first log is drawn entry by entry, and the second as an overview.
    for (long rows : List.of(10L, 200L)) {
      assertThat(markupOf(new SyntheticDisk(rows, 3, 2, attack)))
          .isEqualTo(markupOf(new SyntheticDisk(rows, 3, 2, "")));
    }
  }

  @Provide
  Arbitrary<String> attacks() {
    return Arbitraries.shuffle(
            "<script>", "</title>", "\" onclick=\"", "\"", "<!--", "%s", "&lt;", "\ud800")
        .map(parts -> String.join("", parts));
  }

  private static List<String> markupOf(SyntheticDisk disk) {
    return MARKUP
        .matcher(DiskPage.draw(disk.withKek()))
        .results()
        .map(MatchResult::group)
        .map(tag -> tag.replaceAll("=\"[^\"]*\"", ""))
        .toList();
  }
}
