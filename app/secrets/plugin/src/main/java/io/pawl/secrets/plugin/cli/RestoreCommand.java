// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.Progress;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Wording;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.secrets.client.ClusterAdmin.RestoreOption;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.RestoreListener;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces the state of a running cluster. {@code pawl init --from} starts a new one instead. */
@Command(
    description = {
      "Replace all data of a running cluster with a backup.",
      "It saves the current state first. With TLS, it needs an operator's certificate."
    },
    footer = "pawl restore pawl.backup --yes")
final class RestoreCommand extends SecretStoreCommand {
  static final String TRANSIT_WARNING =
      "Any transit key that was brought back rotates when it next encrypts, and then needs a new backup.";

  @Parameters(paramLabel = "FILE", description = "Backup to restore.")
  private Path backup = Path.of("");

  @Option(names = "--yes", description = "Confirm that every change since the backup is discarded.")
  private boolean yes;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description = "New file for the current state. Default: before-restore-TIME.backup.")
  private Path save = newSaveFile();

  @Option(
      names = "--keep-tokens",
      description =
          "Keep the backup's tokens and secret IDs valid, including any that were revoked since.")
  private boolean keepTokens;

  @Option(
      names = "--force",
      description =
          "Accept a backup of another cluster, or from before `pawl recover` or `pawl init`.")
  private boolean force;

  @Option(
      names = "--destroy-keys",
      description =
          "Destroy the transit key versions that cannot be kept. Without it, the restore names them and stops.")
  private boolean destroyKeys;

  private record Restored(String cluster, String saved, String undo, String token) {
    @Override
    public String toString() {
      return """
          Restored cluster %s.
          %s
          Operator token (shown only once): %s\
          """
          .formatted(cluster, undoAdvice(undo), token);
    }
  }

  /** Sends no token, because the restore would drop it. */
  @Override
  protected boolean usesToken() {
    return false;
  }

  @Override
  protected void checkUsage() {
    if (!Files.isRegularFile(backup) || backup.toFile().length() == 0) {
      throw usageError("%s does not exist or is empty.".formatted(backup));
    }
    if (!Files.isWritable(save.resolveSibling("."))) {
      throw usageError("Cannot create %s. Pass another file to --save.".formatted(save));
    }
    if (Files.exists(save)) {
      throw usageError("%s already exists. Pass another file to --save.".formatted(save));
    }
  }

  @Override
  protected Stream<Restored> run(PawlClient pawl, Console console) throws IOException {
    if (pawl.cluster().isApplication()) {
      throw Wording.withRemedy(
          ClusterError.WRONG_DATABASE_KIND.fault(
              "This is an application's cluster, whose data cannot be replaced while it runs."),
          "Stop the application, and run `pawl database restore` with an empty directory.");
    }
    MemberStatus current = pawl.cluster().status().toStatus();
    if (!force) {
      requireOwnBackup(current.cluster());
    }
    if (!yes) {
      throw usageError(
          "Nothing was restored. To replace all data of cluster %s at %s with %s, run again with --yes."
              .formatted(current.cluster(), current.member().clientAddress(), backup));
    }
    try (Progress progress = new Progress(console)) {
      pawl.cluster()
          .restore(
              backup,
              save,
              options(),
              (step, bytes, total) -> progress.show(describe(step), bytes, total));
    }
    console.warn(
        "Denials were kept. Repeat any other change to permissions since the backup. "
            + tokenWarning(keepTokens));
    console.warn(TRANSIT_WARNING);
    try {
      String token = InitCommand.createOperatorTokenAfterRestore(pawl, console);
      return Stream.of(
          new Restored(current.cluster().toString(), save.toString(), undoCommand(), token));
    } catch (Fault e) {
      console.warn(
          "The backup was restored. Once the error below is resolved, run `pawl token create app:operator --operator`.");
      undoAdvice(undoCommand()).lines().forEach(console::warn);
      throw e;
    }
  }

  private static Path newSaveFile() {
    return Path.of("before-restore-%s.backup".formatted(Instant.now().toEpochMilli()));
  }

  /**
   * The command that restores the saved state. It keeps the tokens, which were all valid when
   * writes were frozen, and saves to the same directory, because the current one may be read-only.
   */
  private String undoCommand() {
    Path saved = save.toAbsolutePath();
    List<String> arguments =
        new ArrayList<>(List.of("restore", saved.toString(), "--yes", "--keep-tokens"));
    if (destroyKeys) {
      arguments.add("--destroy-keys"); // The same transit keys conflict in both directions.
    }
    arguments.add("--save=" + saved.resolveSibling(newSaveFile()));
    return commandLine(arguments);
  }

  private static String undoAdvice(String command) {
    return """
        To undo it, run: %s
        An undo does not revert the denials or the transit key versions that this restore brought back. \
        Afterwards, readmit those principals, and disable or delete those versions again.\
        """
        .formatted(command);
  }

  private Set<RestoreOption> options() {
    Set<RestoreOption> options = EnumSet.noneOf(RestoreOption.class);
    if (keepTokens) {
      options.add(RestoreOption.KEEP_TOKENS);
    }
    if (destroyKeys) {
      options.add(RestoreOption.DESTROY_KEYS);
    }
    return options;
  }

  /** Rejects another cluster's backup, which would decrypt if the two clusters share a KEK. */
  private void requireOwnBackup(ClusterId current) {
    ClusterId source = SnapshotFile.claimedCluster(backup);
    if (!source.equals(current)) {
      throw usageError(
          "%s is a backup of cluster %s, not of %s. Check --addr, or add --force."
              .formatted(backup, source, current));
    }
  }

  private static String describe(RestoreListener.Step step) {
    return switch (step) {
      case UPLOADING -> "Uploading the backup";
      case SAVING -> "Writes are frozen. Saving the current state";
      case LOADING -> "Committed. Replacing the data";
    };
  }

  static String tokenWarning(boolean keepTokens) {
    return keepTokens
        ? "Tokens that were revoked after the backup are valid again."
        : "The backup's tokens were dropped, so issue new ones.";
  }
}
