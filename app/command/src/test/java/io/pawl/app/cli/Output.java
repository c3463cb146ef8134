// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.ports.testkit.Deadline;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/// The exit code and output of a command that was run in-process.
public record Output(int code, String out, String err) {

  /// Replaces the default timeout of a command, which a busy machine can exceed.
  public static final String UNTIL_DEADLINE = "--timeout=" + Deadline.TIMEOUT.toSeconds();

  public static Output of(String... command) {
    return run(/* isErrTerminal= */ false, command);
  }

  /// Runs a command whose standard error is a terminal.
  public static Output onTerminal(String... command) {
    return run(/* isErrTerminal= */ true, command);
  }

  private static Output run(boolean isErrTerminal, String... command) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int code = Pawl.run(new Console(out, err, isErrTerminal), command);
    return new Output(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }
}
