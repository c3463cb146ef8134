// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.KekOptions;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.offline.BackupCheck;
import io.pawl.app.client.PawlClient;
import io.pawl.ports.Kek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes and checks backups. {@code pawl init --from} restores them. */
@Command(
    name = "backup",
    description = {
      "Back up a running cluster to a file. Restore it with `pawl init --from`.",
      "The backup contains all retained versions of every value. The whole file is encrypted, so"
          + " restoring also requires the key encryption key (KEK)."
    },
    footer = "pawl backup pawl.backup",
    subcommands = BackupCommand.Check.class)
final class BackupCommand extends ClusterCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "File to create. Must not already exist.")
  private @Nullable Path file;

  private record Written(String file, long length) {
    @Override
    public String toString() {
      return "Wrote %s bytes to %s. Verify it with `pawl backup check %s --kek KEK`."
          .formatted(length, file, file);
    }
  }

  @Override
  protected Stream<Written> run(PawlClient pawl, Console console) throws IOException {
    if (file == null) {
      throw usageError("Missing FILE. Specify where to write the backup.");
    }
    if (Files.exists(file)) {
      throw usageError("%s already exists. Choose a different file name.".formatted(file));
    }
    return Stream.of(new Written(file.toString(), pawl.cluster().backup(file).length()));
  }

  @Command(
      name = "check",
      description = "Verify offline that a backup is authentic and that every ciphertext decrypts.",
      footer = "pawl backup check pawl.backup --kek kek")
  static final class Check extends PawlCommand {
    @Parameters(paramLabel = "FILE", description = "Backup file to verify.")
    private Path file = Path.of("");

    @Mixin private final KekOptions options = new KekOptions();

    @Override
    protected Stream<BackupCheck> run(Console console) {
      if (!Files.isReadable(file)) {
        throw usageError("%s does not exist or is not readable.".formatted(file));
      }
      try (Kek kek = parseArgument(options::source).open()) {
        return Stream.of(BackupCheck.of(file, kek));
      }
    }
  }
}
