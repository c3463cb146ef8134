// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.KekOptions;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.Progress;
import io.pawl.app.client.OperatorClient;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.domain.fault.CoreError;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.support.SystemEntropy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `pawl kek`. The commands `generate` and `check` work offline, and `status` and `replace` connect
/// to a cluster.
@Command(
    description = "Manage the key encryption key (KEK), which wraps the data encryption keys.",
    footer = "pawl kek generate /etc/pawl/kek",
    subcommands = {
      KekCommand.Generate.class,
      KekCommand.Check.class,
      KekCommand.Status.class,
      KekCommand.Replace.class,
    })
final class KekCommand extends PawlCommand {

  @Command(
      name = "generate",
      description = "Generate a KEK and write it to a new file that only you can read.",
      footer = "pawl kek generate /etc/pawl/kek")
  static final class Generate extends PawlCommand {
    @Parameters(paramLabel = "FILE", description = "File to create. Must not already exist.")
    private Path file = Path.of("");

    /// @param kind always `file`. It appears only in the output of `--json`
    private record Generated(String kind, String source) {
      @Override
      public String toString() {
        return """
        Wrote a new KEK to %s. Copy it to every node, and keep a backup in a safe place:
        without it, the cluster's data cannot be decrypted.\
        """
            .formatted(source);
      }
    }

    @Override
    protected List<Generated> run(Console console) {
      new KekLocation.InFile(file).generate();
      return List.of(new Generated("file", file.toString()));
    }
  }

  @Command(
      name = "check",
      description = "Check that a KEK is usable. Exits with code 12 if it is not.",
      footer = "pawl kek check --kek /etc/pawl/kek")
  static final class Check extends PawlCommand {
    @Mixin private final KekOptions options = new KekOptions();

    private record Checked(String kind, String source, String id) {
      @Override
      public String toString() {
        return "%s: usable %s KEK, ID %s".formatted(source, kind, id);
      }
    }

    @Override
    protected List<Checked> run(Console console) {
      KekLocation location = parseArgument(options::location);
      try (Kek kek = location.open()) {
        // With --old-kek, this checks both KEKs.
        kek.all().forEach(each -> KeyGenerator.check(each, new SystemEntropy()));
        return List.of(new Checked(kek.kind(), location.toString(), kek.id()));
      }
    }
  }

  @Command(
      name = "status",
      description =
          "Show which KEK the cluster needs, and whether a replaced one can be destroyed.",
      footer = "pawl kek status")
  static final class Status extends ClusterCommand {

    private record Needed(String current, List<String> stillNeeded, List<String> released) {
      @Override
      public String toString() {
        List<String> lines = new ArrayList<>();
        lines.add("KEK %s: needed. It wraps the cluster's keys.".formatted(current));
        stillNeeded.forEach(id ->
            lines.add(
                "KEK %s: still needed. Keep it until `pawl kek replace` has succeeded."
                    .formatted(id)));
        released.forEach(id ->
            lines.add(
                "KEK %s: no longer needed, except by backups from before its replacement."
                    .formatted(id)));
        return String.join("\n", lines);
      }
    }

    @Override
    protected List<Needed> run(OperatorClient operator, Console console) {
      KeyApi.Keks keks = keksOf(operator);
      return List.of(new Needed(keks.current(), keks.stillNeeded(), keks.released()));
    }
  }

  @Command(
      name = "replace",
      description = {
        "Replace the KEK, and every data encryption key with it.",
        "First restart every node with both the new KEK and the old one. The command wraps the keys"
            + " with the new KEK, and then does what `pawl rekey` does. If it fails or is"
            + " interrupted, keep both KEKs, and run it again."
      },
      footer = "pawl kek replace")
  static final class Replace extends ClusterCommand {

    /// @param outcome `accepted`, or `unchanged` if the replacement had finished before the command
    ///   began
    private record Replaced(String outcome, String kek, List<String> members) {
      @Override
      public String toString() {
        String summary =
            outcome.equals("unchanged")
                ? "unchanged: the KEK had already been replaced, so only the data encryption keys are new"
                : "replaced: the KEK and every data encryption key";
        return """
        %s
        The cluster needs only KEK %s, so %s can restart without the old KEK.
        Take a new backup, and delete any from during the replacement. Earlier backups need the old KEK.\
        """
            .formatted(summary, kek, String.join(", ", members));
      }
    }

    @Override
    protected List<Replaced> run(OperatorClient operator, Console console) {
      KeyApi.Keks before = keksOf(operator);
      try (Progress display = new Progress(console, /* isVisible= */ true)) {
        operator.keyChanges().replaceKek(progress -> RekeyCommand.showProgress(progress, display));
      }
      KeyApi.Keks after = keksOf(operator);
      return List.of(
          new Replaced(
              after.equals(before) ? "unchanged" : "accepted",
              after.current(),
              operator.memberNames()));
    }
  }

  private static KeyApi.Keks keksOf(OperatorClient operator) {
    return operator
        .keys()
        .kek()
        .orElseThrow(() -> CoreError.NOT_BOOTSTRAPPED.fault("No KEK is in use yet."));
  }
}
