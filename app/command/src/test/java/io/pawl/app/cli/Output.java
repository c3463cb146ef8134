// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.command.Console;
import io.pawl.ports.testkit.Deadline;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** The exit code and output of a command that was run in-process. */
public record Output(int code, String out, String err) {

  /** Replaces the default timeout of a command, which a busy machine can exceed. */
  public static final String UNTIL_DEADLINE = "--timeout=" + Deadline.TIMEOUT.toSeconds();

  public static Output of(String... command) {
    return withInput("", command);
  }

  public static Output withInput(String input, String... command) {
    return run(Optional.empty(), input, new ByteArrayOutputStream(), command);
  }

  /** Runs a command with a home directory. Other threads can follow its standard error. */
  public static Output run(
      Optional<Path> home, String input, ByteArrayOutputStream err, String... command) {
    ByteArrayInputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    int code =
        Pawl.run(
            new Console(in, out, err, Console.Terminals.NONE, home, Optional.empty()), command);
    return new Output(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /** Runs a command that must succeed, and returns what it shows on a terminal. */
  public static String stderrOnTerminal(String... command) {
    Output output = onTerminal(command);
    assertThat(output.code()).as("%s", output.err()).isZero();
    return output.err();
  }

  /** Runs a command as if on a terminal. One that prompts needs {@code TerminalTest} instead. */
  public static Output onTerminal(String... command) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console terminal =
        new Console(
            InputStream.nullInputStream(),
            out,
            err,
            new Console.Terminals(/* in= */ true, /* out= */ true, /* err= */ true),
            Optional.empty(),
            Optional.empty());
    int code = Pawl.run(terminal, command);
    return new Output(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }
}
