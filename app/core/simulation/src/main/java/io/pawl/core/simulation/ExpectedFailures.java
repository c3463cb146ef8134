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

/// Tells the failures that a simulated incident can cause from bugs.
final class ExpectedFailures {
  private ExpectedFailures() {}

  /// Whether an exception, or one that it wraps, says that a node or the cluster was unavailable.
  static boolean isOutage(Throwable thrown) {
    return Throwables.getCausalChain(thrown).stream()
        .filter(Fault.class::isInstance)
        .anyMatch(fault -> expected(fault).kind().retry() != Kind.Retry.NEVER);
  }

  static boolean isBug(Fault fault) {
    return Set.of(CORRUPT, BUG).contains(fault.sentinel().kind());
  }

  /// Returns the sentinel of a failure that an incident can cause, and rethrows any other.
  static Sentinel expected(Throwable thrown) {
    Throwable cause = Failures.causeOf(thrown);
    if (cause instanceof Fault fault && !isBug(fault)) {
      if (fault.sentinel() == CoreError.OUTCOME_UNKNOWN && fault.getCause() != null) {
        expected(fault.getCause()); // A retry may have run into a bug.
      }
      return fault.sentinel();
    }
    Throwables.throwIfUnchecked(cause);
    throw new AssertionError(cause);
  }
}
