// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.time.Duration;

/// Spares a test the half minute that a recovery waits for nodes which the test has stopped.
public final class QuickRecovery {
  public static final Duration WAIT = Duration.ofMillis(500);

  private QuickRecovery() {}

  /// Like [Node#builder], with the short wait.
  public static NodeBuilder builder() {
    return Node.builder().limits(NodeBuilder.DEFAULT_LIMITS.withRecoveryWait(WAIT));
  }
}
