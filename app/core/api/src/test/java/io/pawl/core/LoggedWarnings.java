// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.pawl.ports.testkit.Deadline;
import java.util.List;
import org.slf4j.LoggerFactory;

/// Records the warnings of one package until it is closed.
public final class LoggedWarnings implements AutoCloseable {
  private final ListAppender<ILoggingEvent> events = new ListAppender<>();
  private final Logger logger;

  public LoggedWarnings(String packageName) {
    this(packageName, Level.WARN);
  }

  /// Also records less severe messages, down to a level.
  LoggedWarnings(String packageName, Level level) {
    logger = (Logger) LoggerFactory.getLogger(packageName);
    events.start();
    logger.setLevel(level);
    logger.addAppender(events);
  }

  /// Waits until a warning contains the text, and returns all that do.
  public List<String> await(String text) {
    Deadline.await(() -> "a warning with " + text, () -> !containing(text).isEmpty());
    return containing(text);
  }

  List<String> containing(String text) {
    synchronized (events) {
      return events.list.stream()
          .map(ILoggingEvent::getFormattedMessage)
          .filter(line -> line.contains(text))
          .toList();
    }
  }

  @Override
  public void close() {
    logger.detachAppender(events);
    logger.setLevel(null);
  }
}
