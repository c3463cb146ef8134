// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.Progress;
import io.pawl.app.client.OperatorClient;
import io.pawl.core.internal.protocol.KeyApi;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;

/// `pawl rekey`. The members do the work one step at a time, while this command shows the progress.
@Command(
    description = {
      "Replace every data encryption key, and erase removed rows.",
      "Rotates both keys, retires all old keys, and has every member replace"
          + " its files. The cluster keeps serving. Every member must be running, and needs the disk"
          + " space for a snapshot and a copy of its store. Earlier backups still contain the old keys"
          + " and data, and so can the disk of a node that was removed or has not finished joining."
          + " If the command fails or is interrupted, run it again."
    },
    footer = "pawl rekey")
final class RekeyCommand extends ClusterCommand {
  /// @param revision the revision at which the rekey began
  private record Rekeyed(long revision) {
    @Override
    public String toString() {
      return """
      rekeyed: no member's files hold a key that existed at revision %s, or a row that had been removed by then
      Earlier backups remain.\
      """
          .formatted(revision);
    }
  }

  @Override
  protected List<Rekeyed> run(OperatorClient operator, Console console) {
    AtomicLong startRevision = new AtomicLong();
    try (Progress display = new Progress(console, /* isVisible= */ true)) {
      operator
          .keyChanges()
          .rekey(progress -> {
            startRevision.set(progress.since());
            showProgress(progress, display);
          });
    }
    return List.of(new Rekeyed(startRevision.get()));
  }

  /// Shows the current stage of a rekey. `pawl kek replace` has the same stages.
  static void showProgress(KeyApi.RekeyProgress progress, Progress display) {
    switch (progress.stage()) {
      case "rotating" -> display.show("Rotating the keys");
      case "retiring" -> display.showRemaining("Retiring the old keys", progress.remaining());
      case "erasing" -> display.show("Rewriting every member's files");
      default -> display.endLine();
    }
  }
}
