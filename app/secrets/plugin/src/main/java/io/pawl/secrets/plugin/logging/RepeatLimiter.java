// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.logging;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Admits a limited number of similar lines per period, and summarizes the rest. Lines are similar
 * if they differ only in numbers. Thread-safe.
 */
public final class RepeatLimiter {
  static final int MAX_REPEATS = 10;

  /** Bounds memory. Beyond it, all new messages from the same source count as similar. */
  static final int MAX_KINDS = 256;

  /** Does not match the digit in a name such as {@code n1}. */
  private static final Pattern NUMBER = Pattern.compile("\\b\\d+");

  private record Kind(String source, String template) {}

  private record Repeats(long count, LogLine last) {}

  private final Map<Kind, Repeats> kinds = new HashMap<>();

  RepeatLimiter() {}

  /** Returns the same text for all messages that differ only in numbers. */
  private static String template(String message) {
    return NUMBER.matcher(message).replaceAll("0");
  }

  /** Counts a line, and returns whether to write it. */
  synchronized boolean admit(LogLine line) {
    Kind kind = new Kind(line.source(), template(line.message()));
    if (kinds.size() >= MAX_KINDS && !kinds.containsKey(kind)) {
      kind = new Kind(line.source(), "");
    }
    Repeats repeats =
        kinds.merge(
            kind, new Repeats(1, line), (earlier, first) -> new Repeats(earlier.count() + 1, line));
    return repeats.count() <= MAX_REPEATS;
  }

  /**
   * Starts a new period, and returns a summary for each kind of line that was suppressed. They are
   * in the order of their last occurrence, so that a flapping state ends with its current value.
   */
  synchronized List<LogLine> endPeriod(Instant now) {
    List<LogLine> summaries =
        kinds.values().stream()
            .filter(repeats -> repeats.count() > MAX_REPEATS)
            .sorted(Comparator.comparing(repeats -> repeats.last().time()))
            .map(repeats -> summarize(repeats, now))
            .toList();
    kinds.clear();
    return summaries;
  }

  private static LogLine summarize(Repeats repeats, Instant now) {
    LogLine last = repeats.last();
    String summary =
        "Suppressed %s similar lines. The last one, at %s: %s"
            .formatted(repeats.count() - MAX_REPEATS, last.timestamp(), last.message());
    return new LogLine(now, last.level(), last.source(), summary);
  }
}
