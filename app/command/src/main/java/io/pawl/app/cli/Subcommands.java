// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.certs.CertsCommand;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.offline.CheckNoncesCommand;
import io.pawl.app.cli.offline.InspectCommand;
import java.util.List;

/// The commands of `pawl`.
final class Subcommands {
  private static final String CLUSTER = "Cluster";
  private static final String KEYS = "The cluster's keys";
  private static final String TOOLS = "Tools";

  /// In the order in which `--help` lists them.
  static final List<Subcommand> ALL =
      List.of(
          new Subcommand(CLUSTER, "status", ClusterStatusCommand.class),
          new Subcommand(CLUSTER, "members", MemberCommands.class),
          new Subcommand(CLUSTER, "upgrade", UpgradeCommand.class),
          new Subcommand(CLUSTER, "backup", BackupCommand.class),
          new Subcommand(CLUSTER, "snapshot", SnapshotCommand.class),
          new Subcommand(CLUSTER, "recover", RecoverCommand.class),
          new Subcommand(KEYS, "keys", KeyCommands.class),
          new Subcommand(KEYS, "rotate", RotateCommand.class),
          new Subcommand(KEYS, "rekey", RekeyCommand.class),
          new Subcommand(KEYS, "compact", CompactCommand.class),
          new Subcommand(KEYS, "writers", WritersCommand.class),
          new Subcommand(TOOLS, "demo", DemoCommand.class),
          new Subcommand(TOOLS, "database", DatabaseCommand.class),
          new Subcommand(TOOLS, "certs", CertsCommand.class),
          new Subcommand(TOOLS, "kek", KekCommand.class),
          new Subcommand(TOOLS, "check-nonces", CheckNoncesCommand.class),
          new Subcommand(TOOLS, "inspect", InspectCommand.class),
          new Subcommand(TOOLS, "generate-completion", Pawl.Completion.class),
          new Subcommand(TOOLS, "help", Pawl.HelpCommand.class));

  /// A top-level command, such as `rotate` in `pawl rotate`.
  ///
  /// @param heading the section of `pawl --help` that lists it
  record Subcommand(String heading, String name, Class<? extends PawlCommand> type) {}

  private Subcommands() {}
}
