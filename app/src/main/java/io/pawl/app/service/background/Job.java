// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.background;

import io.pawl.domain.Command;
import io.pawl.domain.Page;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Work that a {@link LeaderLoop} runs. A job derives what is left to do from the replicated state,
 * so a new leader simply plans again. Its commands must be harmless if they are late or if two
 * leaders propose them.
 */
public interface Job {

  /** Returns the steps that are due, lazily. Both planning and starting a step may block. */
  Stream<Step> plan(State state, long now);

  /** A bounded amount of work. If it fails, the rest of the plan is abandoned. */
  interface Step {
    CompletableFuture<?> run(Function<Command, CompletableFuture<Result>> propose);
  }

  /** Reads a table lazily, given a function that returns the page after an item. */
  static <T> Stream<List<T>> pages(Function<Optional<T>, Page<T>> after) {
    return Stream.iterate(
        after.apply(Optional.empty()).items(),
        items -> !items.isEmpty(),
        items -> after.apply(Optional.of(items.get(items.size() - 1))).items());
  }
}
