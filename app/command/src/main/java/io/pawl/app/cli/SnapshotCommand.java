// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.client.OperatorClient;
import io.pawl.domain.machine.LogPosition;
import java.util.List;
import picocli.CommandLine.Command;

/// `pawl snapshot`, which affects a single member. `pawl compact` affects them all.
@Command(
    description =
        "Take a snapshot on the first reachable member in --addr, and delete its older log files.",
    footer = "pawl snapshot --addr https://n1.example.com:7211")
final class SnapshotCommand extends ClusterCommand {
  private record SnapshotTaken(String member, long term, long index) {
    @Override
    public String toString() {
      return "%s: snapshot at term %s, index %s".formatted(member, term, index);
    }
  }

  @Override
  protected List<SnapshotTaken> run(OperatorClient operator, Console console) {
    // The first request fails over to a reachable member, and the second stays with that member.
    String member = operator.status().name();
    LogPosition position = operator.takeSnapshot();
    return List.of(new SnapshotTaken(member, position.term(), position.index()));
  }
}
