// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** Prints the shell completion script for {@code pawl}. */
@Command(
    description = "Print a shell completion script for bash and zsh.",
    footer = "source <(pawl generate-completion)")
final class CompletionCommand extends PawlCommand {

  private record Script(String script) {
    @Override
    public String toString() {
      return script;
    }
  }

  @Override
  protected Stream<Script> run(Console console) {
    return Stream.of(new Script(AutoComplete.bash("pawl", Pawl.commandLine())));
  }
}
