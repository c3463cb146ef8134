// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import java.util.List;
import java.util.Locale;

/// Writes numbers for a reader, in the same way in every locale.
final class Words {
  private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

  /// Smaller sizes are exact, because they show the padding of a page and the length of a commit.
  private static final long FIRST_ROUNDED_SIZE = 100_000;

  private Words() {}

  static String number(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  /// Returns, for example, `1 page` or `2,048 pages`.
  static String count(long count, String noun) {
    return number(count) + " " + (count == 1 ? noun : pluralOf(noun));
  }

  /// Returns, for example, `entry 7` or `entries 7–9`.
  static String range(String noun, long first, long last) {
    return (first == last ? noun : pluralOf(noun)) + " " + range(first, last);
  }

  static String range(long first, long last) {
    return first == last ? number(first) : number(first) + "–" + number(last);
  }

  static String size(long bytes) {
    if (bytes < FIRST_ROUNDED_SIZE) {
      return count(bytes, "byte");
    }
    double amount = bytes / 1024.0;
    int unit = 0;
    while (amount >= 1024) {
      amount /= 1024;
      unit++;
    }
    return String.format(Locale.ROOT, "%.1f %s", amount, UNITS.get(unit));
  }

  /// Covers only the nouns on the page, such as `page`, `entry` and `process`.
  private static String pluralOf(String noun) {
    return noun.replaceFirst("ry$", "rie").replaceFirst("ss$", "sse") + "s";
  }
}
