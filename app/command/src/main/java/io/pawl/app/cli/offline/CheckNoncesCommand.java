// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.KekOptions;
import io.pawl.app.cli.command.PawlCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Scans files for distinct ciphertexts that share a nonce. */
@Command(
    description = {
      "Scan stored ciphertexts for nonce reuse. Exits with code 14 if any is found.",
      "Reads the data directories of stopped nodes, snapshots and backups."
          + " A file that cannot be decrypted is an error, and so is finding no ciphertexts."
    },
    footer = "pawl check-nonces /var/lib/pawl/data /var/backups/pawl --kek kek")
public final class CheckNoncesCommand extends PawlCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "PATH",
      description = "Files or directories to scan. Directories are scanned recursively.")
  private List<Path> paths = new ArrayList<>();

  @Mixin private final KekOptions kek = new KekOptions();

  @Override
  protected Stream<NonceReport> run(Console console) {
    for (Path path : paths) {
      if (!Files.exists(path)) {
        throw usageError("%s does not exist.".formatted(path));
      }
    }
    return Stream.of(NonceReport.of(paths, parseArgument(kek::source)));
  }
}
