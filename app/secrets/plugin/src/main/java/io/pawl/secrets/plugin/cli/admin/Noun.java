// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.PawlCommand;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A noun that lists its verbs in code, so that it can use the generic {@link Verbs}. */
abstract class Noun extends PawlCommand {
  /** In the order in which {@code --help} lists them. */
  abstract List<CommandSpec> verbs();

  @Spec
  final void addVerbsTo(CommandSpec noun) {
    verbs().forEach(verb -> noun.addSubcommand(verb.name(), verb));
  }

  /** A verb that its annotation names and describes. */
  static CommandSpec verb(PawlCommand command) {
    return CommandSpec.forAnnotatedObject(command);
  }

  static CommandSpec verb(String name, PawlCommand generic, String description, String example) {
    CommandSpec verb = verb(generic).name(name);
    verb.usageMessage().description(description).footer(example);
    return verb;
  }
}
