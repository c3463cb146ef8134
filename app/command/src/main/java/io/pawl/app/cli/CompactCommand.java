// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.client.OperatorClient;
import java.util.List;
import picocli.CommandLine.Command;

/// `pawl compact`, which prints the names of the members that have compacted their files.
@Command(
    description = {
      "Compact every member's log and store.",
      "This frees disk space. To erase removed rows, run `pawl rekey` instead."
    },
    footer = "pawl compact")
final class CompactCommand extends ClusterCommand {
  private record Compacted(List<String> members) {
    @Override
    public String toString() {
      return "compacted: " + String.join(", ", members);
    }
  }

  @Override
  protected List<Compacted> run(OperatorClient operator, Console console) {
    return List.of(new Compacted(operator.compact().members()));
  }
}
