// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.secrets.server.audit.AuditMarkers;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * The appender behind the server log. Only its own thread writes, so a full pipe or a hung disk
 * costs lines, which are counted, and stalls nothing else.
 */
public final class ServerLog extends UnsynchronizedAppenderBase<ILoggingEvent> {
  static final int MAX_QUEUED_LINES = 1024;

  /** The name in {@code pawl-server-logback.xml}. */
  private static final String NAME = "server";

  private static final Duration PERIOD = Duration.ofMinutes(1);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private final OutputStream out;
  private final Duration period;
  private final RepeatLimiter limiter = new RepeatLimiter();
  private final BlockingQueue<LogLine> queue = new ArrayBlockingQueue<>(MAX_QUEUED_LINES);
  private final AtomicLong dropped = new AtomicLong();
  private final Thread writer = new Thread(this::writeUntilStopped, "pawl-log");
  private volatile boolean isJson;

  /** Bypasses {@code System.err}, whose lock a blocked write would hold. */
  public ServerLog() {
    this(new FileOutputStream(FileDescriptor.err), PERIOD);
  }

  ServerLog(OutputStream out, Duration period) {
    this.out = out;
    this.period = period;
    writer.setDaemon(true);
  }

  /** Returns the appender of this process, unless logging is configured in some other way. */
  public static Optional<ServerLog> installed() {
    return LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root
            && root.getAppender(NAME) instanceof ServerLog log
        ? Optional.of(log)
        : Optional.empty();
  }

  /** Removes the level that is configured for one class, so that its package's level applies. */
  public static void resetLevel(Class<?> source) {
    if (LoggerFactory.getLogger(source) instanceof Logger logger) {
      logger.setLevel(null);
    }
  }

  /** Selects JSON lines or text. */
  public void setJson(boolean isJson) {
    this.isJson = isJson;
  }

  @Override
  public void start() {
    writer.start();
    super.start();
  }

  /** Writes the remaining lines, but gives up soon if the output is blocked. */
  @Override
  public void stop() {
    super.stop();
    writer.interrupt();
    Uninterruptibles.joinUninterruptibly(writer, STOP_TIMEOUT);
  }

  @Override
  protected void append(ILoggingEvent event) {
    LogLine line = LogLine.of(event);
    if ((isExemptFromLimit(event) || limiter.admit(line)) && !tryEnqueue(event, line)) {
      dropped.incrementAndGet();
    }
  }

  /** Queues a line if there is room. Clients' audit records may fill only about half the queue. */
  private boolean tryEnqueue(ILoggingEvent event, LogLine line) {
    if (isMarked(event, AuditMarkers.CLIENT) && queue.size() >= MAX_QUEUED_LINES / 2) {
      return false;
    }
    return queue.offer(line);
  }

  private static boolean isExemptFromLimit(ILoggingEvent event) {
    return !event.getLevel().isGreaterOrEqual(Level.INFO) || isAuditRecord(event);
  }

  private static boolean isAuditRecord(ILoggingEvent event) {
    return isMarked(event, AuditMarkers.OPERATOR) || isMarked(event, AuditMarkers.CLIENT);
  }

  private static boolean isMarked(ILoggingEvent event, Marker marker) {
    return event.getMarkerList() != null && event.getMarkerList().contains(marker);
  }

  private void writeUntilStopped() {
    try {
      while (true) {
        writeForOnePeriod();
        writeSummaries();
      }
    } catch (InterruptedException stopped) {
      for (LogLine line = queue.poll(); line != null; line = queue.poll()) {
        write(line);
      }
      writeSummaries();
    }
  }

  private void writeForOnePeriod() throws InterruptedException {
    long end = System.nanoTime() + period.toNanos();
    for (long left = period.toNanos(); left > 0; left = end - System.nanoTime()) {
      LogLine line = queue.poll(left, NANOSECONDS);
      if (line != null) {
        write(line);
      }
    }
  }

  private void writeSummaries() {
    limiter.endPeriod(Instant.now()).forEach(this::write);
    long count = dropped.get();
    String message = "Dropped %s lines, because standard error was blocked or failed.";
    if (count > 0
        && tryWrite(
            new LogLine(Instant.now(), Level.WARN, "ServerLog", message.formatted(count)))) {
      dropped.addAndGet(-count);
    }
  }

  private void write(LogLine line) {
    if (!tryWrite(line)) {
      dropped.incrementAndGet();
    }
  }

  private boolean tryWrite(LogLine line) {
    try {
      out.write(((isJson ? line.toJson() : line.toText()) + "\n").getBytes(UTF_8));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
