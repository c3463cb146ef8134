// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.logging;

import static java.time.ZoneOffset.UTC;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxy;
import com.google.common.base.Ascii;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.operator.OperatorWording;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One line of the server log. Messages quote names that clients and peers choose, so they are
 * truncated, and anything that could start another line or control a terminal is escaped.
 */
record LogLine(Instant time, Level level, String source, String message) {
  static final int MAX_MESSAGE_LENGTH = 8192;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT).withZone(UTC);

  private record JsonLine(
      String schema, String time, String level, String source, String message) {}

  LogLine {
    message = Ascii.truncate(message, MAX_MESSAGE_LENGTH, "...");
  }

  /** Formats an event with its causes. */
  static LogLine of(ILoggingEvent event) {
    StringBuilder message = new StringBuilder().append(event.getFormattedMessage());
    for (IThrowableProxy e = event.getThrowableProxy(); e != null; e = e.getCause()) {
      message.append(" | ").append(describe(e));
    }
    String logger = event.getLoggerName();
    return new LogLine(
        event.getInstant(),
        event.getLevel(),
        logger.substring(logger.lastIndexOf('.') + 1),
        message.toString());
  }

  private static String describe(IThrowableProxy exception) {
    // Skip Sentinel.fault, whose caller is where the failure was found.
    var origin =
        Stream.of(exception.getStackTraceElementProxyArray())
            .filter(
                it -> !it.getStackTraceElement().getClassName().equals(Sentinel.class.getName()))
            .findFirst();
    return exception.getClassName()
        + messageOf(exception).map(": "::concat).orElse("")
        + origin.map(frame -> " " + frame).orElse("");
  }

  private static Optional<String> messageOf(IThrowableProxy exception) {
    return exception instanceof ThrowableProxy local && local.getThrowable() instanceof Fault fault
        ? Optional.of(OperatorWording.INSTANCE.messageOf(fault))
        : Optional.ofNullable(exception.getMessage());
  }

  String timestamp() {
    return TIME.format(time);
  }

  String toText() {
    return "%s %-5s %s %s".formatted(timestamp(), level, source, escape(message));
  }

  String toJson() {
    return Json.write(
        new JsonLine("pawl.log/1", timestamp(), level.toString(), source, escape(message)));
  }

  private static String escape(String text) {
    StringBuilder escaped = new StringBuilder();
    text.codePoints()
        .forEach(c -> escaped.append(isSafe(c) ? Character.toString(c) : "\\u%04x".formatted(c)));
    return escaped.toString();
  }

  private static boolean isSafe(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> true;
    };
  }
}
