// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import java.util.concurrent.CompletableFuture;

/// Something that can happen to a process many times, and that the simulation can wait for.
final class Signal {
  private CompletableFuture<SimulatedNode> next = new CompletableFuture<>();

  /// Completes with the process of the next occurrence.
  CompletableFuture<SimulatedNode> next() {
    return next.copy();
  }

  void fire(SimulatedNode node) {
    CompletableFuture<SimulatedNode> due = next;
    next = new CompletableFuture<>();
    due.complete(node);
  }
}
