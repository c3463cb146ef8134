// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import io.pawl.domain.visibility.Internal;

/// The operations on a [Fault] that are not part of the API.
@Internal
public final class Faults {
  private Faults() {}

  /// Returns a copy of a fault, for a situation in which its usual remedy would be wrong.
  public static Fault withRemedy(Fault fault, String remedy) {
    Fault copy = copyOf(fault, remedy);
    copy.setStackTrace(fault.getStackTrace());
    return copy;
  }

  /// Returns a copy of a fault, with the stack trace of the calling thread.
  public static Fault withCurrentStack(Fault fault) {
    return copyOf(fault, fault.remedy());
  }

  private static Fault copyOf(Fault fault, String remedy) {
    Fault copy = new Fault(fault.sentinel(), fault.detail(), remedy, fault.getCause());
    for (Throwable suppressed : fault.getSuppressed()) {
      copy.addSuppressed(suppressed);
    }
    return copy;
  }
}
