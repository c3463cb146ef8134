// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Delays the return of transactions that have committed, as if the operating system had paused the
/// caller's thread. Whatever the caller does next with its result, such as updating a cache, then
/// happens after the work of later callers and of watches.
///
/// A pause does harm only if the result becomes outdated meanwhile. It therefore lasts until
/// shortly after another commit has changed a row that the transaction read or wrote.
final class Pauses {
  /// Ends a pause whose rows nobody changes. It is shorter than [Schedule#SETTLING_TIME].
  private static final Duration MAX_WAIT_FOR_CHANGE = Duration.ofSeconds(3);

  /// Usually long enough for the other caller to return, and for a watch to deliver its change.
  private static final Duration MAX_TIME_AFTER_CHANGE = Duration.ofMillis(100);

  private final VirtualTime time;
  private final RandomGenerator random;
  private final boolean isWanted;
  private boolean isAllowed;

  /// The paused callers whose results are outdated.
  private int overtaken;

  private Optional<SimulatedNode> latestNode = Optional.empty();

  Pauses(VirtualTime time, Seed seed) {
    this.time = time;
    this.random = seed.newRandomForPauses();
    this.isWanted = seed.pausesCallers();
  }

  /// Determines whether pauses may start. None may outside the actions, so that the checks find the
  /// application at rest.
  void setAllowed(boolean isAllowed) {
    this.isAllowed = isAllowed;
  }

  /// Decides whether to pause the caller of a transaction that has just committed. It spares one
  /// that is overtaking a paused caller, because the two would otherwise return in order again.
  boolean strikesNext() {
    return isWanted && isAllowed && overtaken == 0 && random.nextInt(4) > 0;
  }

  /// Pauses a caller. The future completes once it may resume, or its process has exited.
  ///
  /// @param change completes once the caller's result is outdated
  CompletableFuture<?> start(SimulatedNode node, CompletableFuture<?> change) {
    Duration afterChange = Duration.ofNanos(1 + random.nextLong(MAX_TIME_AFTER_CHANGE.toNanos()));
    CompletableFuture<Void> end = new CompletableFuture<>();
    change.thenRun(() -> {
      overtaken++;
      end.thenRun(() -> overtaken--);
      time.after(afterChange).thenRun(() -> end.complete(null));
    });
    time.after(MAX_WAIT_FOR_CHANGE).thenRun(() -> end.complete(null));
    node.exit().thenRun(() -> end.complete(null));
    latestNode = Optional.of(node);
    return end;
  }

  /// Decides whether the next action runs on the node of the latest pause. Only an action there can
  /// race with the paused caller for that process's memory, or see what the caller left in it.
  Optional<SimulatedNode> nextTarget() {
    return latestNode.filter(_ -> random.nextBoolean());
  }
}
