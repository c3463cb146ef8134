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
  private final boolean isEnabledBySeed;
  private boolean isAllowed;

  /// How many callers are still paused although another commit has outdated their results.
  private int outdatedCallers;

  private Optional<SimulatedNode> nodeOfLatestPause = Optional.empty();

  Pauses(VirtualTime time, Seed seed) {
    this.time = time;
    this.random = seed.newRandomForPauses();
    this.isEnabledBySeed = seed.pausesCallers();
  }

  /// Determines whether pauses may start. None may outside the actions, so that the checks find the
  /// application at rest.
  void setAllowed(boolean isAllowed) {
    this.isAllowed = isAllowed;
  }

  /// Decides whether to pause the caller of a transaction that has just committed, with a chance of
  /// three in four. It pauses nobody while a paused caller is outdated. The transaction that
  /// outdated that caller must return first, or the two would return in the order of their commits
  /// after all.
  boolean decideToPause() {
    return isEnabledBySeed && isAllowed && outdatedCallers == 0 && random.nextInt(4) > 0;
  }

  /// Pauses a caller. The future completes once it may resume, or its process has exited.
  ///
  /// @param change completes once the caller's result is outdated
  CompletableFuture<?> start(SimulatedNode node, CompletableFuture<?> change) {
    Duration afterChange = Duration.ofNanos(1 + random.nextLong(MAX_TIME_AFTER_CHANGE.toNanos()));
    CompletableFuture<Void> end = new CompletableFuture<>();
    change.thenRun(() -> {
      outdatedCallers++;
      end.thenRun(() -> outdatedCallers--);
      time.after(afterChange).thenRun(() -> end.complete(null));
    });
    time.after(MAX_WAIT_FOR_CHANGE).thenRun(() -> end.complete(null));
    node.exit().thenRun(() -> end.complete(null));
    nodeOfLatestPause = Optional.of(node);
    return end;
  }

  /// Decides whether the next action runs on the node of the latest pause. Only an action there can
  /// race with the paused caller for that process's memory, or see what the caller left in it.
  Optional<SimulatedNode> chooseTarget() {
    return nodeOfLatestPause.filter(_ -> random.nextBoolean());
  }
}
