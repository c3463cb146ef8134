// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Strings;
import java.io.OutputStream;
import java.io.PrintStream;

/// Shows the progress of a command on standard error, with one line per step that it keeps
/// rewriting. Close it before printing anything else. Not thread-safe.
public final class Progress implements AutoCloseable {
  private final PrintStream display;
  private String currentStep = "";
  private String currentLine = "";

  /// Shows progress only if standard error is a terminal.
  public Progress(Console console) {
    this(console, console.isErrTerminal());
  }

  public Progress(Console console, boolean isVisible) {
    display =
        new PrintStream(isVisible ? console.err() : OutputStream.nullOutputStream(), true, UTF_8);
  }

  /// Shows a step whose progress cannot be measured.
  public void show(String step) {
    draw(step, step + "...");
  }

  /// Shows how many bytes a step has processed, out of a total that is 0 if it is unknown.
  public void show(String step, long bytes, long totalBytes) {
    String share = totalBytes == 0 ? "" : " (" + 100 * bytes / totalBytes + "%)";
    draw(step, step + ": " + (bytes >> 20) + " MiB" + share);
  }

  /// Shows how many items a step has left.
  public void showRemaining(String step, long items) {
    draw(step, step + ": " + items + " left");
  }

  private void draw(String step, String line) {
    if (!step.equals(currentStep)) {
      endLine();
    }
    if (!line.equals(currentLine)) {
      // Pad the line, because a falling count may be shorter than the previous one.
      display.print("\r" + Strings.padEnd(line, currentLine.length(), ' '));
    }
    currentStep = step;
    currentLine = line;
  }

  /// Ends the current line, if there is one. A later step starts a new line.
  public void endLine() {
    if (!currentLine.isEmpty()) {
      display.print("\n");
      currentLine = "";
    }
  }

  @Override
  public void close() {
    endLine();
  }
}
