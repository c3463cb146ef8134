// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A step that had the expected result.
 *
 * @param outcome its commands and their output, line by line
 */
public record Step(int step, String title, List<String> outcome) {
  public Step {
    outcome = List.copyOf(outcome);
  }

  @Override
  public String toString() {
    return outcome.stream()
        .map(line -> "\n   " + line)
        .collect(Collectors.joining("", "%s. %s".formatted(step, title), ""));
  }
}
