// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A segment file. An open segment is still being written; a closed one is named after its index
/// range, and was synced before it got that name.
public record Segment(Path file, long first, long last) {
  static final Comparator<Segment> ORDER =
      Comparator.comparingLong(Segment::first).thenComparing(Segment::file);

  private static final long OPEN = Long.MAX_VALUE;
  private static final Pattern NAME =
      Pattern.compile("log_(?:inprogress_(\\d{1,18})(?:\\..*)?|(\\d{1,18})-(\\d{1,18}))");

  /// Parses a file's name, which supplies the first index. Returns empty if it is not a segment's.
  public static Optional<Segment> of(Path file) {
    Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
    if (!name.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        name.group(1) != null
            ? new Segment(file, Long.parseLong(name.group(1)), OPEN)
            : new Segment(file, Long.parseLong(name.group(2)), Long.parseLong(name.group(3))));
  }

  boolean isOpen() {
    return last == OPEN;
  }

  String name() {
    return String.valueOf(file.getFileName());
  }

  /// Returns the path that this segment must have if it holds only some entries.
  Path fileFor(long from, long to) {
    return file.resolveSibling(isOpen() ? "log_inprogress_" + from : "log_" + from + "-" + to);
  }
}
