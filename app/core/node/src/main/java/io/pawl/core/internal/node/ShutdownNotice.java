// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.pawl.core.internal.node.monitor.ReadinessProblem;
import io.pawl.core.internal.node.monitor.ReadinessProblem.Kind;
import java.util.Optional;

/** Tells a node's parts that it is shutting down, and so must neither be ready nor lead. */
final class ShutdownNotice {
  private volatile boolean isPosted;

  void post() {
    isPosted = true;
  }

  Optional<ReadinessProblem> get() {
    return isPosted
        ? Optional.of(Kind.SHUTTING_DOWN.because("This member is shutting down."))
        : Optional.empty();
  }
}
