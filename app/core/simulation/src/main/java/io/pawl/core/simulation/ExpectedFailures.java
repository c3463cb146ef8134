// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static io.pawl.domain.fault.Kind.BUG;
import static io.pawl.domain.fault.Kind.CORRUPT;

import com.google.common.base.Throwables;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;
import java.util.Set;

/// Distinguishes the failures that a simulated incident can cause from those that reveal a bug.
final class ExpectedFailures {
  private ExpectedFailures() {}

  /// Whether an exception, or one that it wraps, says that a node or the cluster was unavailable.
  /// If it finds a fault that reveals a bug first, it throws that fault.
  static boolean isOutage(Throwable thrown) {
    return Throwables.getCausalChain(thrown).stream()
        .filter(Fault.class::isInstance)
        .anyMatch(fault -> requireExpected(fault).kind().retry() != Kind.Retry.NEVER);
  }

  static boolean isBug(Fault fault) {
    return Set.of(CORRUPT, BUG).contains(fault.sentinel().kind());
  }

  /// Returns the sentinel of a failure that an incident can cause, and rethrows any other.
  static Sentinel requireExpected(Throwable thrown) {
    Throwable cause = Failures.causeOf(thrown);
    if (cause instanceof Fault fault && !isBug(fault)) {
      if (fault.sentinel() == CoreError.OUTCOME_UNKNOWN && fault.getCause() != null) {
        // The outcome may be unknown because a retry ran into a bug.
        requireExpected(fault.getCause());
      }
      return fault.sentinel();
    }
    Throwables.throwIfUnchecked(cause);
    throw new AssertionError(cause);
  }
}
