// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.KekOptions;
import io.pawl.app.cli.command.PawlCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Scans logs for distinct commits that share a nonce.
@Command(
    description = {
      "Scan the encrypted commits in logs for nonce reuse. Exits with code 14 if any is found.",
      "Reads the logs in the data directories of stopped nodes. Snapshots, backups and stores have no registered nonces."
          + " A log that cannot be authenticated is an error, and so is finding no commits."
    },
    footer = "pawl check-nonces /var/lib/pawl/data --kek kek")
public final class CheckNoncesCommand extends PawlCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "PATH",
      description = "Log segments or directories to scan. Directories are scanned recursively.")
  private List<Path> paths = new ArrayList<>();

  @Mixin private final KekOptions kek = new KekOptions();

  @Override
  protected List<NonceReport> run(Console console) {
    for (Path path : paths) {
      if (!Files.exists(path)) {
        throw usageError("%s does not exist.".formatted(path));
      }
    }
    return List.of(NonceReport.of(paths, parseArgument(kek::location)));
  }
}
