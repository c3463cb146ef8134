// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.Throwables;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.simulation.SimulatedCluster.Outcome;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;
import java.util.function.Predicate;

/// Decides what the exception of an action means: which [Outcome] its client sees, or that the run
/// has found a bug.
final class Outcomes {
  private final Predicate<Throwable> isExpected;

  /// @param isExpected whether the test is [expecting][Simulation#expecting] an exception
  Outcomes(Predicate<Throwable> isExpected) {
    this.isExpected = isExpected;
  }

  /// @throws AssertionError if neither an incident nor the test explains the exception
  Outcome ofFailure(Throwable thrown) {
    Throwable cause = Failures.causeOf(thrown);
    // A fault keeps its meaning even if the test expects one of its supertypes, or its wrapper.
    if (cause instanceof Fault fault) {
      return ofFault(fault);
    }
    if (isExpected.test(cause)) {
      return Throwables.getCausalChain(cause).stream()
          .filter(Fault.class::isInstance)
          .findFirst()
          .map(this::ofFailure)
          .orElse(Outcome.REFUSED);
    }
    Throwables.throwIfInstanceOf(cause, Error.class);
    throw unexpected(
        cause,
        "If an action may throw this, to refuse a request or to wrap a Fault, add .expecting(%s.class) to the simulation."
            .formatted(cause.getClass().getSimpleName()));
  }

  private static Outcome ofFault(Fault fault) {
    if (ExpectedFailures.isBug(fault) || fault.sentinel() == CoreError.CODEC_FAILED) {
      throw unexpected(
          fault,
          "No incident causes this Fault, so .expecting cannot accept it. Look for the bug in its stack trace.");
    }
    Sentinel error = ExpectedFailures.requireExpected(fault);
    if (error.isAnyOf(CoreError.OUTCOME_UNKNOWN, ClusterError.COMPACTION_INCOMPLETE)) {
      return Outcome.IN_DOUBT;
    }
    return error.kind().retry() == Kind.Retry.NEVER ? Outcome.REFUSED : Outcome.UNAVAILABLE;
  }

  /// Returns the failure of a run in which an action has thrown what it must not.
  static AssertionError unexpected(Throwable thrown, String advice) {
    return new AssertionError("%s%n%s".formatted(thrown, advice), thrown);
  }
}
