// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A segment file. An open segment is still being written; a closed one is named after its index
/// range, and was synced before it got that name.
///
/// ```
/// open     log_inprogress_FIRST
/// closed   log_FIRST-LAST
/// ```
///
/// @param last the index of the last entry, or `Long.MAX_VALUE` while the segment is open
public record Segment(Path file, long first, long last) {
  static final Comparator<Segment> ORDER =
      Comparator.comparingLong(Segment::first).thenComparing(Segment::file);

  private static final long OPEN = Long.MAX_VALUE;
  private static final Pattern NAME =
      Pattern.compile(
          "log_(?:inprogress_(?<open>\\d{1,18})(?:\\..*)?|(?<first>\\d{1,18})-(?<last>\\d{1,18}))");

  /// Parses a file's name. Returns empty if it is not the name of a segment.
  public static Optional<Segment> of(Path file) {
    Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
    if (!name.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        name.group("open") != null
            ? new Segment(file, Long.parseLong(name.group("open")), OPEN)
            : new Segment(
                file, Long.parseLong(name.group("first")), Long.parseLong(name.group("last"))));
  }

  boolean isOpen() {
    return last == OPEN;
  }

  String name() {
    return String.valueOf(file.getFileName());
  }

  /// Returns the path that this segment must have once it is cut down to this range of entries.
  Path fileFor(long from, long to) {
    return file.resolveSibling(isOpen() ? "log_inprogress_" + from : "log_" + from + "-" + to);
  }
}
