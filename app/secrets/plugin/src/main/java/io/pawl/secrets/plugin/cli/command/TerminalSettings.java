// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.command.Console;
import io.pawl.domain.fault.Fault;
import java.io.IOException;

/**
 * Changes the terminal on standard input for one prompt, and restores it afterwards.
 *
 * <p>Ctrl-C restores the terminal from a shutdown hook, while the prompt's thread keeps running.
 * Changing and restoring are therefore synchronized, and no change may follow the restoration.
 */
final class TerminalSettings implements AutoCloseable {
  private static final String INTERRUPTED = "The prompt was interrupted.";

  private final Console console;
  private final String original;
  private final Thread restoreOnExit;
  private boolean isRestored;

  private TerminalSettings(Console console, String original) {
    this.console = console;
    this.original = original;
    this.restoreOnExit = new Thread(this::restore, "pawl-terminal");
  }

  /** Remembers the current settings, to restore them when this is closed or the JVM exits. */
  static TerminalSettings save(Console console) throws IOException {
    TerminalSettings settings = new TerminalSettings(console, stty("-g"));
    Runtime.getRuntime().addShutdownHook(settings.restoreOnExit);
    return settings;
  }

  synchronized void change(String... sttyArguments) throws IOException {
    if (isRestored) {
      throw SecretCliError.PROMPT_FAILED.fault(INTERRUPTED);
    }
    stty(sttyArguments);
  }

  /** Restores the terminal. Fails if the JVM is exiting, so that the input is not used. */
  @Override
  public void close() {
    restore();
    try {
      Runtime.getRuntime().removeShutdownHook(restoreOnExit);
    } catch (IllegalStateException exiting) {
      throw new Fault(SecretCliError.PROMPT_FAILED, INTERRUPTED, exiting);
    }
  }

  /** Restores the original settings, and ends the line of the prompt. */
  private synchronized void restore() {
    if (isRestored) {
      return;
    }
    try {
      stty(original);
      isRestored = true;
      console.err().write('\n');
    } catch (IOException e) {
      console.warn("Cannot restore the terminal's settings. Run `stty sane`.");
    }
  }

  @CanIgnoreReturnValue
  private static String stty(String... arguments) throws IOException {
    Process stty =
        new ProcessBuilder(Lists.asList("stty", arguments))
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectErrorStream(true)
            .start();
    String output = new String(stty.getInputStream().readAllBytes(), UTF_8).strip();
    if (stty.onExit().join().exitValue() != 0) {
      throw new IOException(output);
    }
    return output;
  }
}
