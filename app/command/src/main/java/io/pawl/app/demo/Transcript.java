// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import io.pawl.app.demo.Line.Tone;
import java.util.function.Consumer;

/// Lays out the demo's output, in at most 100 columns.
final class Transcript {
  private final Consumer<Line> listener;

  Transcript(Consumer<Line> listener) {
    this.listener = listener;
  }

  void skipLine() {
    listener.accept(new Line(Tone.PLAIN, ""));
  }

  void heading(String text) {
    skipLine();
    listener.accept(new Line(Tone.HEADING, text));
  }

  void say(String text) {
    say(Tone.PLAIN, text);
  }

  private void say(Tone tone, String text) {
    listener.accept(new Line(tone, "   " + text));
  }

  /// Shows an action beside its result.
  void show(String action, String result) {
    show(Tone.PLAIN, action, result);
  }

  void show(Tone tone, String action, String result) {
    say(tone, "%-35s %s".formatted(action, result));
  }
}
