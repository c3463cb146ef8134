// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.KekOptions;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.Progress;
import io.pawl.app.cli.offline.report.DiskReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Explains what a member's data directory holds.
@Command(
    description = {
      "Explain a stopped member's disk, without changing it or revealing secrets.",
      "Without --kek, shows what a thief learns: the files, the log's entries, the nonces and the"
          + " pages. With it, adds the key ring, the registry, the tables and the tree. Names any"
          + " damage, and then fails."
    },
    footer = "pawl inspect /var/lib/pawl/data --kek kek")
public final class InspectCommand extends PawlCommand {
  @Parameters(
      paramLabel = "DATA_DIRECTORY",
      description = "Data directory of a stopped member, or a copy of one.")
  private Path directory = Path.of("");

  @Mixin private final KekOptions kek = new KekOptions();

  @Override
  protected List<DiskReport> run(Console console) throws IOException {
    try (Progress progress = new Progress(console)) {
      return List.of(DiskReader.read(directory, parseArgument(kek::source), progress));
    }
  }
}
