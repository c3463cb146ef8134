// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.KekOptions;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.Progress;
import io.pawl.app.cli.offline.page.PageFile;
import io.pawl.app.cli.offline.report.DiskReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description =
          "Also draw the report as a self-contained page, in a new file outside the directory.")
  private Optional<Path> html = Optional.empty();

  @Override
  protected List<DiskReport> run(Console console) throws IOException {
    Optional<PageFile> page =
        html.map(file -> parseArgument(() -> PageFile.outside(directory, file)));
    try (Progress progress = new Progress(console)) {
      DiskReport report = DiskReader.read(directory, parseArgument(kek::location), progress);
      page.ifPresent(file -> file.write(report));
      return List.of(report);
    }
  }
}
