// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node.lifecycle;

import java.nio.file.Files;
import java.nio.file.Path;

/** Breaks the rules for the lifecycle. */
public final class LifecycleViolations {
  boolean readsTheDisk(Path file) {
    return Files.exists(file);
  }
}
