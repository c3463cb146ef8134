// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Fits the message of a failure into the few lines at the top of a [Picture].
final class PictureHeading {
  private static final int MAX_LINES = 3;

  private PictureHeading() {}

  /// Returns lines of at most this length. A long message loses its middle, because an assertion
  /// usually begins with its subject, and ends with what was wrong.
  static List<String> linesOf(String message, int length) {
    String flowing = CharMatcher.whitespace().trimAndCollapseFrom(message, ' ');
    List<String> lines = wrap(flowing, length);
    if (lines.size() <= MAX_LINES) {
      return lines;
    }
    String ending = "... " + flowing.substring(flowing.length() - length + "... ".length());
    return Stream.concat(lines.stream().limit(MAX_LINES - 1), Stream.of(ending)).toList();
  }

  /// Breaks a text at its spaces, and within a word only if that is longer than a line.
  private static List<String> wrap(String text, int length) {
    List<String> lines = new ArrayList<>();
    int start = 0;
    while (text.length() - start > length) {
      int space = text.substring(start, start + length).lastIndexOf(' ');
      int end = start + (space < 0 ? length : space + 1);
      lines.add(text.substring(start, end));
      start = end;
    }
    lines.add(text.substring(start));
    return lines;
  }
}
