// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.primitives.Doubles;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;

/** Parsers for human-friendly durations and times. */
public final class TimeArguments {
  private TimeArguments() {}

  /** Parses a duration such as {@code 15m}, {@code 12h} or {@code 30d}. */
  public static Duration parseDuration(String text) {
    checkArgument(
        text.matches("[1-9]\\d{0,5}[smhd]"),
        "Invalid duration '%s'. Examples: 15m, 12h, 30d.",
        text);
    return Duration.parse((text.endsWith("d") ? "P" : "PT") + text);
  }

  /** Formats a duration as whole days if possible, and otherwise like {@code 1h30m}. */
  public static String format(Duration duration) {
    return duration.equals(Duration.ofDays(duration.toDays()))
        ? duration.toDays() + "d"
        : Ascii.toLowerCase(duration.toString().substring("PT".length()));
  }

  /**
   * Parses {@code today}, {@code yesterday}, an age such as {@code 2h}, or an ISO 8601 date or
   * timestamp. Days start at midnight in {@code zone}.
   */
  public static Instant parseTime(String text, Instant now, ZoneId zone) {
    LocalDate today = LocalDate.ofInstant(now, zone);
    try {
      return switch (text) {
        case "today" -> today.atStartOfDay(zone).toInstant();
        case "yesterday" -> today.minusDays(1).atStartOfDay(zone).toInstant();
        default ->
            text.contains("T")
                ? Instant.parse(text)
                : text.contains("-")
                    ? LocalDate.parse(text).atStartOfDay(zone).toInstant()
                    : now.minus(parseDuration(text));
      };
    } catch (DateTimeParseException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Invalid time '%s'. Examples: yesterday, 2h, 2026-12-24, 2026-12-24T08:00:00Z."
              .formatted(text),
          e);
    }
  }

  /** Parses a duration, or a number of seconds that may have a fraction. */
  public static Duration parseTimeout(String text) {
    Double seconds = Doubles.tryParse(text);
    if (seconds == null || text.endsWith("d")) {
      return parseDuration(text);
    }
    checkArgument(seconds > 0, "--timeout must be positive.");
    return Duration.ofMillis(Math.round(seconds * 1000));
  }
}
