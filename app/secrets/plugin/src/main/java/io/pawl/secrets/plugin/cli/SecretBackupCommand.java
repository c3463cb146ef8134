// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.BackupCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.offline.BackupTables;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Wording;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.SecretCliError;
import io.pawl.secrets.plugin.cli.command.ValueOutput;
import io.pawl.secrets.plugin.cli.values.ValueReference;
import io.pawl.secrets.server.state.mount.ValueOwner.StoredVersion;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Extends the core's {@code backup} to the secret store's values. */
@Command(
    description = "Back up a cluster, and check and read backups offline.",
    footer = "pawl backup create pawl.backup",
    subcommands = {
      SecretBackupCommand.Create.class,
      SecretBackupCommand.Check.class,
      SecretBackupCommand.ListVersions.class,
      SecretBackupCommand.Get.class,
      BackupCommand.Export.class
    })
final class SecretBackupCommand extends PawlCommand {

  @Command(
      name = "create",
      description = {
        "Back up a running cluster to a file.",
        "Restore it with `pawl restore`, or for an application, with `pawl database restore`.",
        "The backup contains all retained versions of every value. The whole file is encrypted, so"
            + " restoring also requires the key encryption key (KEK)."
      })
  static final class Create extends BackupCommand.Create {}

  @Command(name = "check")
  static final class Check extends BackupCommand.Check {
    @Override
    protected Optional<String> valueTable() {
      return Optional.of("!value");
    }
  }

  @Command(
      name = "list",
      description = {
        "List the values in a backup offline, including earlier and deleted versions.",
        "Each line shows the version, size in bytes, modification time and path. For an application's backup, it lists the tables, with their rows and bytes."
      },
      footer = "pawl backup list pawl.backup secret/app/ --kek kek")
  static final class ListVersions extends BackupCommand.ListContents {
    private record Version(
        String name,
        long version,
        int bytes,
        String type,
        Instant stored,
        boolean deleted,
        boolean destroyed) {
      static Version of(String path, StoredVersion version) {
        Instant stored = Instant.ofEpochMilli(version.storedAt()).truncatedTo(ChronoUnit.SECONDS);
        return new Version(
            path,
            version.number(),
            version.length(),
            version.type(),
            stored,
            version.deleted(),
            version.destroyed());
      }

      @Override
      public String toString() {
        String deletion = destroyed ? "destroyed" : "deleted";
        return "%-4s  %9s  %s  %s".formatted(version, deleted ? deletion : bytes, stored, name);
      }
    }

    @Override
    protected Stream<Version> listWithoutTables(
        SnapshotFile backup, Kek kek, String prefix, Console console) {
      BackupValues values = new BackupValues(backup, kek);
      if (!prefix.isEmpty()) {
        values.requireMount(prefix);
      }
      values.forEach(
          path -> path.startsWith(prefix),
          version -> print(console, Version.of(values.pathOf(version), version)));
      return Stream.empty();
    }
  }

  @Command(
      name = "get",
      description = {
        "Print a value from a backup offline, exactly as it was stored.",
        "PATH//FIELD prints one field of a JSON object."
      },
      footer = "pawl backup get pawl.backup secret/app/db/password --kek kek --out password")
  static final class Get extends BackupCommand.OfflineCommand {
    @Parameters(
        index = "1",
        paramLabel = "PATH",
        description = "Path of the value, starting with its mount, such as secret/app/db.")
    private String path = "";

    @Option(
        names = "--version",
        paramLabel = "VERSION",
        description = "Version to read, even if it is deleted. Default: the current version.")
    private @Nullable Long version;

    @Mixin private final ValueOutput output = new ValueOutput();

    private record Recovered(String name, long version, int bytes, String type) {
      @Override
      public String toString() {
        return "%s, version %s: %s bytes of %s".formatted(name, version, bytes, type);
      }
    }

    @Override
    protected Stream<Recovered> read(Path file, Kek kek, Console console) {
      parseArgument(() -> output.requireFileFor(this));
      ValueReference reference = ValueReference.parse(path);
      SnapshotFile backup = authenticate(file, kek);
      if (BackupTables.of(backup).isPresent()) {
        throw Wording.withRemedy(
            ClusterError.WRONG_DATABASE_KIND.fault(
                "%s is an application's backup, whose rows only that application can decode.",
                file),
            "Restore it with `pawl database restore`, and read it with the application.");
      }
      BackupValues values = new BackupValues(backup, kek);
      StoredVersion found = select(values.history(reference.path()));
      if (found.deleted()) {
        console.warn(
            "Warning: version %s of %s is deleted or has expired.".formatted(found.number(), path));
      }
      Bytes plaintext = values.decrypt(found);
      Bytes content =
          reference.select(
              new PawlClient.Value(plaintext, found.type(), found.number(), found.revision()));
      output.write(console, content.toArray());
      String type = reference.field().isEmpty() ? found.type() : "text/plain";
      return output.isFile()
          ? Stream.of(new Recovered(reference.path(), found.number(), content.length(), type))
          : Stream.empty();
    }

    /**
     * Selects the requested version, or else the latest. A deleted version must be requested
     * explicitly, because it may have been deleted after a leak.
     */
    private StoredVersion select(NavigableMap<Long, StoredVersion> history) {
      long number = version == null ? history.lastKey() : version;
      StoredVersion found = history.get(number);
      if (found == null) {
        throw SecretCliError.NOT_IN_BACKUP.fault(
            "The backup has no version %s of %s.", number, path);
      }
      if (found.destroyed()) {
        throw SecretCliError.NOT_IN_BACKUP.fault(
            "Version %s of %s was destroyed before the backup.", number, path);
      }
      if (found.deleted() && version == null) {
        throw SecretCliError.NOT_IN_BACKUP.fault(
            "%s is deleted or has expired. To read it anyway, pass --version %s.", path, number);
      }
      return found;
    }
  }
}
