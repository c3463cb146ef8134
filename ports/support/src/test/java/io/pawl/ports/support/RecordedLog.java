// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;

/// Records what a class logs until it is closed, and keeps those lines off the console.
final class RecordedLog implements AutoCloseable {
  private final List<String> messages = new CopyOnWriteArrayList<>();
  private final Logger logger;

  RecordedLog(Class<?> source) {
    this.logger = Logger.getLogger(source.getName());
    logger.setLevel(Level.ALL);
    logger.setFilter(line -> {
      messages.add(line.getMessage());
      return false;
    });
  }

  List<String> messages() {
    return List.copyOf(messages);
  }

  @Override
  public void close() {
    logger.setLevel(null);
    logger.setFilter(null);
  }
}
