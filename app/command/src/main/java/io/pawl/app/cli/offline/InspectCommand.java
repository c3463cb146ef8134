// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.base.CharMatcher;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.KekOptions;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Prints the decoded contents of a snapshot or log segment.
@Command(
    description = {
      "Decode a snapshot, backup or log segment, without revealing secrets.",
      "Never prints plaintext or key material. Members with the same state have identical"
          + " rows, so you can sort and diff the output to compare members."
    },
    footer = "pawl inspect /var/lib/pawl/data/n1-*/log/*/sm/snapshot.1_42 --kek kek")
public final class InspectCommand extends PawlCommand {
  @Parameters(paramLabel = "FILE", description = "File written by a node.")
  private Path file = Path.of("");

  @Mixin private final KekOptions options = new KekOptions();

  private record Inspected(String location, String content) {
    static Inspected of(StoredFile.Part part) {
      return new Inspected(part.location(), part.content().toString());
    }

    /// Replaces control characters, so that untrusted content cannot forge a line of output.
    @Override
    public String toString() {
      return location + ": " + CharMatcher.javaIsoControl().replaceFrom(content, ' ');
    }
  }

  @Override
  protected List<Inspected> run(Console console) {
    KekLocation kek = parseArgument(options::source);
    try (OfflineKeys keys = new OfflineKeys(kek)) {
      // Print each part at once, because a snapshot may not fit in memory.
      if (!StoredFile.read(file, keys, part -> print(console, Inspected.of(part)))) {
        throw StoredFile.unrecognized(file);
      }
    } catch (IOException | UncheckedIOException e) {
      throw new Fault(RequestError.FILE_UNREADABLE, e + ".", e);
    }
    return List.of();
  }
}
