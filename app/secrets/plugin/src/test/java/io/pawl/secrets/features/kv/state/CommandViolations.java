// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

/** Depends on its environment, and dispatches with {@code instanceof}. */
final class CommandViolations {
  private CommandViolations() {}

  static String localizedTime() {
    return "%d".formatted(System.currentTimeMillis());
  }

  static boolean dispatchesValueChanges(ValueChange change) {
    return change instanceof ValueChange.Put || change instanceof ValueChange.Configure;
  }
}
