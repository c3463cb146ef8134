// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.api.ClusterApi;
import io.pawl.app.api.MemberStatus;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.client.ClusterAdmin;
import io.pawl.app.client.PawlClient;
import io.pawl.app.replica.SnapshotFile;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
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
final class RestoreCommand extends ClusterCommand {
  @Parameters(paramLabel = "FILE", description = "Backup to restore.")
  private Path backup = Path.of("");

  @Option(names = "--yes", description = "Confirm that every change since the backup is discarded.")
  private boolean yes;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description = "New file for the current state. Default: before-restore-TIME.backup.")
  private Path save = Path.of("before-restore-%s.backup".formatted(Instant.now().getEpochSecond()));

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

  private record Restored(String cluster, Set<String> members, String saved, String token) {
    @Override
    public String toString() {
      return """
          Restored as cluster %s on %s.
          To undo it, restore %s.
          Operator token (shown only once): %s\
          """
          .formatted(cluster, String.join(", ", members), saved, token);
    }
  }

  /** Sends no token, because the restored cluster would reject it. */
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
    ClusterAdmin cluster = pawl.cluster();
    MemberStatus current = cluster.status().toStatus();
    if (!force) {
      requireOwnBackup(cluster, current.cluster());
    }
    if (!yes) {
      throw usageError(
          "Nothing was restored. To replace all data of cluster %s at %s with %s, run again with --yes."
              .formatted(current.cluster(), current.member().clientAddress(), backup));
    }
    Set<String> members = runningMembers(cluster, console);
    String restored = prepare(cluster);
    console.warn(
        "Saved the current state to %s. Switching to cluster %s.".formatted(save, restored));
    cluster.commitRestore(restored);
    console.warn(accessWarning(keepTokens));
    console.warn("Waiting for the members to rejoin, which they do even if you stop this command.");
    cluster.awaitMembers(restored, members);
    return Stream.of(
        new Restored(restored, members, save.toString(), MemberCommands.createOperatorToken(pawl)));
  }

  /** Rejects another cluster's backup, which would decrypt if the two clusters share a KEK. */
  private void requireOwnBackup(ClusterAdmin cluster, ClusterId current) {
    ClusterId source = SnapshotFile.claimedCluster(backup);
    if (!source.equals(current)
        && cluster.predecessors().stream()
            .noneMatch(it -> it.cluster().equals(source.toString()))) {
      throw usageError(
          "%s is a backup of cluster %s, not of %s. Check --addr, or add --force."
              .formatted(backup, source, current));
    }
  }

  private static Set<String> runningMembers(ClusterAdmin cluster, Console console) {
    Set<String> running = new TreeSet<>();
    for (ClusterApi.Member member : cluster.members()) {
      if (member.state().equals("up")) {
        running.add(member.name());
      } else {
        console.warn(
            "%s is down. It joins the restored cluster when it returns.".formatted(member.name()));
      }
    }
    return running;
  }

  /** Prepares the restore, and only then backs up the current state, to miss the fewest writes. */
  private String prepare(ClusterAdmin cluster) throws IOException {
    try {
      String prepared = cluster.prepareRestore(backup, keepTokens);
      var unused = cluster.backup(save);
      return prepared;
    } catch (Fault e) {
      Sentinel reason =
          e.sentinel() == CoreError.OUTCOME_UNKNOWN
              ? ClusterError.RESTORE_INTERRUPTED
              : e.sentinel();
      throw new Fault(reason, "Nothing was restored. " + e.detail(), e);
    }
  }

  static String accessWarning(boolean keepTokens) {
    return "Permissions are as of the backup. Repeat any later `pawl deny` and rule changes. "
        + (keepTokens
            ? "Tokens that were revoked after the backup are valid again."
            : "The backup's tokens were dropped, so issue new ones.");
  }
}
