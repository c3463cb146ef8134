// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.client.OperatorClient;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.key.DekId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pawl writers`, which shows the registry that keeps nonces unique.
@Command(
    description = "Inspect the writer registry.",
    footer = "pawl writers list",
    subcommands = WritersCommand.ListWriters.class)
final class WritersCommand extends PawlCommand {
  @Command(
      name = "list",
      description = {
        "List the writers registered under each key, with their nonce slots and epochs.",
        "A writer is a member that encrypts commits under a raft key. Its slot and epoch are part of every"
            + " nonce it uses."
      },
      footer = "pawl writers list --dek 1926352102")
  static final class ListWriters extends ClusterCommand {
    @Option(
        names = "--dek",
        paramLabel = "KEY_ID",
        description =
            "List only the writers of this key, which may have been retired. Default: the keys in `pawl keys list`.")
    private @Nullable Long dek;

    /// A row of the registry, under the names that `--json` prints.
    ///
    /// @param firstSeen the first epoch that the writer registered
    /// @param lastSeen the last such epoch
    private record Writer(
        long dekId, String slot, String nodeId, int firstSeen, int lastSeen, String incarnation) {

      static Writer of(KeyApi.Writer writer) {
        return new Writer(
            writer.key(),
            writer.slot(),
            writer.node(),
            writer.first(),
            writer.last(),
            writer.incarnation());
      }
    }

    private record WriterList(List<Writer> writers) {
      @Override
      public String toString() {
        return TextTable.format(
            "KEY, SLOT, NODE ID, FIRST EPOCH, LAST EPOCH, INCARNATION",
            writers,
            writer ->
                Arrays.asList(
                    writer.dekId(),
                    writer.slot(),
                    writer.nodeId(),
                    writer.firstSeen(),
                    writer.lastSeen(),
                    writer.incarnation()));
      }
    }

    @Override
    protected List<WriterList> run(OperatorClient operator, Console console) {
      Stream<KeyApi.Writer> writers =
          selectKeys(operator).stream().flatMap(key -> operator.writers(key).stream());
      return List.of(new WriterList(writers.map(Writer::of).toList()));
    }

    private List<DekId> selectKeys(OperatorClient operator) {
      Long selected = dek;
      return selected == null
          ? operator.keys().keys().stream().map(key -> new DekId(key.id())).toList()
          : List.of(parseArgument(() -> new DekId(selected)));
    }
  }
}
