// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.Console;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.plugin.cli.command.ValueInput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Parameters;

/** A command that takes {@code FIELD=VALUE} after a name. The server validates the fields. */
abstract class FieldsCommand extends SecretStoreCommand {
  @Parameters(
      index = "1..*",
      paramLabel = "FIELD=VALUE",
      description =
          "A field of the request. Separate the items of a list with commas. FIELD=@FILE reads the value from a file, which keeps a secret off the command line.")
  private List<String> arguments = new ArrayList<>();

  @Override
  protected final void checkUsage() {
    rejectFieldAsName();
  }

  final Map<String, Object> fields(Console console) {
    return new LinkedHashMap<>(parseArgument(() -> ValueInput.settings(arguments, console)));
  }
}
