// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Collects the output of the current step, and reports the step once it has been verified. */
final class Transcript {
  private final Consumer<Step> listener;
  private final List<String> lines = new ArrayList<>();
  private int steps;

  Transcript(Consumer<Step> listener) {
    this.listener = listener;
  }

  void add(String line) {
    lines.add(line);
  }

  void endStep(String title) {
    steps++;
    listener.accept(new Step(steps, title, lines));
    lines.clear();
  }
}
