// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.ExitClass;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command, or a group of commands. Its options are fields with picocli's annotations. */
public abstract class PawlCommand {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--json", description = "Print results and errors as JSON.")
  private boolean json;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this help and exit.")
  boolean help;

  /**
   * Runs the command. Returns records, which are printed one by one: their {@code toString} for
   * people, or their fields as JSON. A record that is a {@link
   * picocli.CommandLine.IExitCodeGenerator} decides on the exit code, and an {@link Exit} does
   * nothing else. The stream is closed after the last one.
   *
   * <p>A group does not override this method: it names its commands in its annotation.
   *
   * @throws IOException a file cannot be read
   */
  protected Stream<? extends Record> run(Console console) throws IOException {
    throw unusable(
        "Missing subcommand. Available: " + String.join(", ", spec.subcommands().keySet()));
  }

  /** Ends the command with this code. */
  public record Exit(int code) {}

  /** For arguments that do not fit together. The message says what does. */
  protected final ParameterException unusable(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** Takes an argument apart, or ends the command with the message of what refuses it. */
  protected final <T> T argument(Supplier<T> parsing) {
    try {
      return parsing.get();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Takes an address apart.
   *
   * @param text {@code HOST:PORT}, or a port of this machine
   * @throws IllegalArgumentException it has another form
   */
  protected static HostAndPort address(String text) {
    boolean isPort = CharMatcher.inRange('0', '9').matchesAllOf(text);
    HostAndPort address = HostAndPort.fromString(isPort ? "127.0.0.1:" + text : text);
    checkArgument(address.hasPort(), "Invalid address '%s'. Expected HOST:PORT or PORT.", text);
    return address;
  }

  /** Runs the command, prints its results, and returns the exit code. */
  public final int execute(Console console) throws IOException {
    try (Stream<? extends Record> results = run(console)) {
      return results.mapToInt(result -> print(console, result)).max().orElse(ExitClass.OK.code());
    }
  }

  /** Prints a result now, for a command that goes on. Returns the exit code that it asks for. */
  @CanIgnoreReturnValue
  protected final int print(Console console, Record result) {
    if (result instanceof Exit exit) {
      return exit.code();
    }
    if (json) {
      console.print(spec.qualifiedName("-").replaceFirst("-", "."), result);
    } else {
      String text = result.toString();
      if (!text.isEmpty()) {
        console.print(text);
      }
    }
    return result instanceof IExitCodeGenerator end ? end.getExitCode() : ExitClass.OK.code();
  }

  public final boolean isJson() {
    return json;
  }
}
