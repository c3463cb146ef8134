// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the decoded contents of a snapshot, log segment or envelope. */
@Command(
    name = "inspect",
    description = {
      "Decode a snapshot, log segment or encrypted file, without revealing secrets.",
      "Never prints plaintext or key material. Members with the same state write identical"
          + " snapshots, so you can diff the output to compare members."
    },
    footer = "pawl inspect /var/lib/pawl/data/n1-*/log/*/sm/snapshot.1_42")
public final class InspectCommand extends PawlCommand {
  @Parameters(paramLabel = "FILE", description = "File written by a node or by `pawl seal`.")
  private Path file = Path.of("");

  private record Inspected(String place, String content) {
    static Inspected of(StoredFile.Part part) {
      return new Inspected(part.location(), part.content().toString());
    }

    @Override
    public String toString() {
      return place + ": " + content;
    }
  }

  @Override
  protected Stream<Inspected> run(Console console) {
    // Stream the parts, because a snapshot may not fit in memory.
    return Stream.of(file).mapMulti(InspectCommand::read).map(Inspected::of);
  }

  private static void read(Path file, Consumer<StoredFile.Part> parts) {
    try {
      StoredFile.read(file, parts);
    } catch (IOException e) {
      throw new Fault(Sentinel.FILE_UNREADABLE, e + ".", e);
    }
  }
}
