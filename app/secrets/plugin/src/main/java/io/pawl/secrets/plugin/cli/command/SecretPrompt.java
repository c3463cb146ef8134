// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.app.cli.command.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads one line without echo from the terminal on standard input.
 *
 * <p>This uses {@code stty} rather than {@link System#console()}, which is unavailable if standard
 * output is redirected, and which alters bytes that are not text in the current locale.
 */
final class SecretPrompt {
  /** Linux silently cuts a longer line to this many bytes. */
  private static final int TRUNCATED_LENGTH = 4095;

  private SecretPrompt() {}

  /** Returns the line without its newline. */
  static byte[] read(Console console, String label) {
    try (TerminalSettings terminal = TerminalSettings.save(console)) {
      // After Ctrl-Z, the shell would turn echo back on. Ctrl-\ would discard part of the line.
      terminal.change("-echo", "icanon", "susp", "undef", "quit", "undef");
      console.err().write((label + " (hidden): ").getBytes(UTF_8));
      return readOnlyLine(console.in(), terminal);
    } catch (IOException e) {
      throw SecretCliError.PROMPT_FAILED.fault(e, "Cannot prompt without echo: %s", e.getMessage());
    }
  }

  private static byte[] readOnlyLine(InputStream in, TerminalSettings terminal) throws IOException {
    byte[] line = readLine(in);
    if (!readRestOfPaste(in, terminal).isBlank()) {
      throw SecretCliError.PROMPT_FAILED.fault(
          "The input has several lines, but the prompt takes one.");
    }
    if (line.length >= TRUNCATED_LENGTH) {
      throw SecretCliError.PROMPT_FAILED.fault("The line is too long for a terminal.");
    }
    if (new String(line, UTF_8).chars().anyMatch(Character::isISOControl)) {
      throw SecretCliError.PROMPT_FAILED.fault(
          "The line has a control character, as from an arrow key.");
    }
    return line;
  }

  private static byte[] readLine(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw SecretCliError.PROMPT_FAILED.fault("The input ended before you pressed Enter.");
      }
      line.write(next);
    }
    return line.toByteArray();
  }

  /**
   * Reads until the terminal has been idle for 0.2 seconds. Otherwise, the shell would show the
   * remaining lines of a pasted secret, and run them as commands.
   */
  private static String readRestOfPaste(InputStream in, TerminalSettings terminal)
      throws IOException {
    terminal.change("-icanon", "min", "0", "time", "2");
    return new String(in.readNBytes(ValueInput.MAX_TEXT_LENGTH), UTF_8);
  }
}
