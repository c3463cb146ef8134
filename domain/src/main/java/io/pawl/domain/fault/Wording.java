// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import io.pawl.domain.visibility.Internal;

/**
 * Puts {@link Advice} into the terms of one interface, such as the Java API or a command line. A
 * fault is worded where it leaves Pawl. Until then, its message names no method and no command.
 */
@Internal
public interface Wording {
  /** Omits all advice, for a simulation or a test that has no user. */
  Wording NONE = advice -> "";

  /** Says how to take an action, in whole sentences. */
  String of(Advice advice);

  default String append(String message, Advice advice) {
    return (message + " " + of(advice)).strip();
  }

  /** An error's remedy, and how to carry it out. */
  default String remedyOf(Sentinel error) {
    return Recommendations.forError(error)
        .map(it -> append(error.remedy(), it))
        .orElse(error.remedy());
  }

  /** Returns a fault whose detail and remedy include its advice. Idempotent. */
  default Fault applyTo(Fault fault) {
    String detail = fault.advice().map(it -> append(fault.detail(), it)).orElse(fault.detail());
    boolean hasPlainRemedy = fault.remedy().equals(fault.sentinel().remedy());
    String remedy = hasPlainRemedy ? remedyOf(fault.sentinel()) : fault.remedy();
    return detail.equals(fault.detail()) && remedy.equals(fault.remedy())
        ? fault
        : fault.copy(detail, remedy, /* advice= */ null);
  }

  default String messageOf(Fault fault) {
    return String.valueOf(applyTo(fault).getMessage());
  }

  /** Returns a copy of a fault, for a situation in which its usual remedy would be wrong. */
  static Fault withRemedy(Fault fault, String remedy) {
    return fault.copy(fault.detail(), remedy, fault.advice().orElse(null));
  }
}
