// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

/// One line of the demo's output.
public record Line(Tone tone, String text) {
  /// Selects a line's color on a terminal.
  public enum Tone {
    HEADING,
    PLAIN,
    UNSAFE,
    SAFE
  }
}
