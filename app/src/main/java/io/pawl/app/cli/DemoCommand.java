// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.demo.Demo;
import io.pawl.app.demo.Step;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Runs the demo, which in turn runs commands as a user would. */
@Command(
    description =
        "Demonstrate nonce safety, failover, switching storage engines and the repair of a"
            + " tampered store on a temporary cluster.",
    footer = "pawl demo")
final class DemoCommand extends PawlCommand {
  @Override
  protected Stream<Step> run(Console console) throws IOException {
    Demo.play(DemoCommand::capture, step -> print(console, step));
    return Stream.empty();
  }

  private static String capture(String input, List<String> arguments) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Console console = new Console(new ByteArrayInputStream(input.getBytes(UTF_8)), output, output);
    Pawl.run(console, arguments.toArray(String[]::new));
    return output.toString(UTF_8);
  }
}
