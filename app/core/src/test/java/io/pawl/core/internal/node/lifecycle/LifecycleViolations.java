// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Scheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.slf4j.LoggerFactory;

/// Each method does something without an [Effect], which the allowlist must detect.
public final class LifecycleViolations {
  boolean readsTheDisk(Path file) {
    return Files.exists(file);
  }

  long readsTheClock() {
    return System.nanoTime();
  }

  Object createsRandomness() {
    return new Random();
  }

  long callsAPort(Scheduler scheduler) {
    return scheduler.millis();
  }

  Object usesAnAdapter(SystemEntropy entropy) {
    return entropy.requestId(0);
  }

  void logs() {
    LoggerFactory.getLogger("lifecycle").info("This is not an effect.");
  }
}
