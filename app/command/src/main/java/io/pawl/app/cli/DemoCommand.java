// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.demo.Demo;
import io.pawl.app.demo.Line;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/// Runs the demo, which in turn runs commands as a user would.
@Command(
    description =
        "Show an attack on a repeated nonce, how the registry prevents it, and what a temporary cluster survives.",
    footer = "pawl demo")
final class DemoCommand extends PawlCommand {
  /// Runs another command, and returns its exit code. [Pawl] implements this.
  interface Dispatcher {
    int dispatch(Console console, String... args);
  }

  @SuppressWarnings("NullAway.Init") // Set by picocli.
  @ParentCommand
  private Dispatcher pawl;

  @Option(
      names = "--keep",
      paramLabel = "DIRECTORY",
      description =
          "Create DIRECTORY, with the KEK and with copies of the data directories from before and"
              + " after a rekey, for `pawl inspect`.")
  private Optional<Path> keepIn = Optional.empty();

  @Override
  protected List<Line> run(Console console) throws IOException {
    keepIn.ifPresent(this::createDirectory);
    Demo.play(this::runAndCapture, keepIn, line -> show(console, line));
    return List.of();
  }

  private void createDirectory(Path directory) {
    try {
      Files.createDirectory(directory);
    } catch (IOException e) {
      throw usageError(
          "Cannot create %s (%s). Pass --keep a new name in a writable directory."
              .formatted(directory, e.getClass().getSimpleName()));
    }
  }

  private void show(Console console, Line line) {
    if (isJson()) {
      print(console, line);
    } else {
      console.print(Ansi.AUTO.enabled() ? colored(line) : line.text());
    }
  }

  private static String colored(Line line) {
    Style style =
        switch (line.tone()) {
          case HEADING -> Style.bold;
          case PLAIN -> Style.reset;
          case UNSAFE -> Style.fg_red;
          case SAFE -> Style.fg_green;
        };
    return style.on() + line.text() + Style.reset.on();
  }

  /// Runs a command in this process, and returns its standard output.
  private String runAndCapture(List<String> arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console = new Console(out, err);
    int exitCode = pawl.dispatch(console, arguments.toArray(String[]::new));
    String output = out.toString(UTF_8);
    checkState(
        exitCode == 0,
        "pawl %s has failed: %s%s",
        arguments.getFirst(),
        output,
        err.toString(UTF_8));
    return output;
  }
}
