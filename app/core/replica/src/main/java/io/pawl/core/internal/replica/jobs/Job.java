// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import io.pawl.core.internal.replica.cluster.OperationContext;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Work that a [LeaderLoop] runs. A job derives what is left to do from the replicated state, so a
/// new leader simply plans again. Its commands must be harmless if they are late or if two leaders
/// propose them.
public interface Job {

  /// Returns the steps that are due, lazily. May block.
  Stream<Step> plan(State state, long unixMillis);

  /// Returns a plan that proposes the supplier's commands until the supplier returns empty. Each
  /// command is proposed after the previous one has succeeded.
  static Stream<Step> proposeEach(Supplier<Optional<? extends Command>> next) {
    return Stream.generate(next)
        .takeWhile(Optional::isPresent)
        .map(command -> context -> context.propose(command.orElseThrow()));
  }

  /// A bounded amount of work. If it fails, the rest of the plan is abandoned.
  interface Step {
    void run(OperationContext context);
  }
}
