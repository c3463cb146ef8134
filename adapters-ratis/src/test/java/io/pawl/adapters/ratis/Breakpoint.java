// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.pawl.ports.testkit.Deadline;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/// Stops the thread that applies a node's entries, at a place where Ratis logs. A test that uses
/// one must be `Isolated`, because other tests have nodes with the same names.
final class Breakpoint extends TurboFilter implements AutoCloseable {
  private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
  private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final AtomicBoolean shouldKill = new AtomicBoolean();
  private final String node;
  private final String message;

  /// @param message a part of the log message's format, or of one of its arguments
  Breakpoint(String node, String message) {
    this.node = node;
    this.message = message;
    logging.addTurboFilter(this);
  }

  void awaitReached() {
    Deadline.join(reached);
  }

  void release() {
    released.complete(true);
  }

  /// Makes the thread throw when it next logs anything.
  void killThread() {
    shouldKill.set(true);
  }

  @Override
  public FilterReply decide(
      Marker marker,
      Logger logger,
      Level level,
      String format,
      Object[] arguments,
      Throwable cause) {
    if (!Thread.currentThread().getName().matches(node + "-.*StateMachineUpdater")) {
      return FilterReply.NEUTRAL;
    }
    if (shouldKill.getAndSet(false)) {
      throw new IllegalStateException("Injected failure.");
    }
    if ((format + Arrays.toString(arguments)).contains(message)) {
      reached.complete(true);
      Deadline.join(released);
    }
    return FilterReply.NEUTRAL;
  }

  @Override
  public void close() {
    release();
    logging.getTurboFilterList().remove(this);
  }
}
