// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

/** Violates a rule: it reads a field that no startup check has resolved. */
public final class ReflectionViolations {
  private ReflectionViolations() {}

  static Object stateOf(Object division) throws ReflectiveOperationException {
    return division.getClass().getDeclaredField("state").get(division);
  }
}
