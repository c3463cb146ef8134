// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import io.pawl.app.cli.Subcommands.Subcommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Parameters;

/// `pawl help`. It also lays out the text that `--help` prints.
@Command(description = "Print a command's help.", footer = "pawl help backup create")
final class HelpCommand extends PawlCommand {
  private static final int WIDTH = 120;

  @Parameters(paramLabel = "COMMAND", description = "A command, and any subcommand.")
  private List<String> names = List.of();

  private record Text(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  @Override
  protected List<Text> run(Console console) {
    CommandLine command = CommandParser.create(names.toArray(String[]::new));
    for (String name : names) {
      command = command.getSubcommands().get(name);
      if (command == null) {
        throw usageError("Unknown command '%s'. `pawl help` lists them.".formatted(name));
      }
    }
    return List.of(new Text(textOf(command)));
  }

  /// Returns a command's help, which ends with its footer as an example. The help of `pawl` itself
  /// groups the commands under headings.
  static String textOf(CommandLine command) {
    command.setUsageHelpWidth(WIDTH);
    command.getCommandSpec().usageMessage().footerHeading("%nExample:%n  ");
    if (command.getParent() == null) {
      var sections = command.getHelpSectionMap();
      sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
      sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpCommand::commandsByHeading);
    }
    return command.getUsageMessage().stripTrailing();
  }

  private static String commandsByHeading(Help help) {
    StringBuilder text = new StringBuilder();
    Multimaps.index(Subcommands.ALL, Subcommand::heading)
        .asMap()
        .forEach((heading, commands) -> {
          List<String> listed = commands.stream().map(Subcommand::name).toList();
          text.append(help.createHeading("%n%s:%n", heading));
          text.append(help.commandList(Maps.filterKeys(help.subcommands(), listed::contains)));
        });
    return text.toString();
  }
}
