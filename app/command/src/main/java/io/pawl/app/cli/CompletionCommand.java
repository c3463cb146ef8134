// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/// `pawl generate-completion`. picocli derives the script from the options of all commands.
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
  protected List<Script> run(Console console) {
    return List.of(new Script(AutoComplete.bash("pawl", CommandParser.create())));
  }
}
