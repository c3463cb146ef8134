// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.client.OperatorClient;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pawl keys`, which lists and retires the data encryption keys.
@Command(
    description = "List and retire the data encryption keys.",
    footer = "pawl keys list",
    subcommands = {KeyCommands.ListKeys.class, KeyCommands.Retire.class})
final class KeyCommands extends PawlCommand {

  @Command(
      name = "list",
      description = "List the data encryption keys (DEKs) and the rotation schedule.",
      footer = "pawl keys list")
  static final class ListKeys extends ClusterCommand {

    /// @param epochsLeft null for a storage key, whose nonces have no epochs
    private record ListedKey(
        long id,
        String purpose,
        String state,
        @Nullable Long createdAtMs,
        long revision,
        int writers,
        @Nullable Integer epochsLeft) {

      static ListedKey of(KeyApi.Key key) {
        return new ListedKey(
            key.id(),
            key.purpose(),
            key.state(),
            key.created().map(Instant::toEpochMilli).orElse(null),
            key.revision(),
            key.writers(),
            key.purpose().equals(Json.name(Purpose.RAFT)) ? key.epochsLeft() : null);
      }
    }

    /// The IDs of the keys that encrypt new data. They are null until the cluster has keys.
    private record ActiveKeys(@Nullable Long storage, @Nullable Long raft) {}

    /// The result. `--json` prints all components, and the text shows only the keys and the
    /// schedule.
    private record KeyList(
        String clusterId, ActiveKeys active, List<ListedKey> keys, long rotationPeriodSeconds) {
      private static KeyList of(KeyApi.KeyList response) {
        List<ListedKey> keys = response.keys().stream().map(ListedKey::of).toList();
        return new KeyList(
            response.cluster(),
            new ActiveKeys(
                response.active(Purpose.STORAGE).orElse(null),
                response.active(Purpose.RAFT).orElse(null)),
            keys,
            response.schedule().periodSeconds());
      }

      @Override
      public String toString() {
        return "%s\n%s".formatted(table(), new RotationSchedule(rotationPeriodSeconds));
      }

      private String table() {
        return TextTable.format(
            "KEY, PURPOSE, STATE, CREATED, WRITERS, EPOCHS LEFT",
            keys,
            key ->
                Arrays.asList(
                    key.id(),
                    key.purpose(),
                    key.state(),
                    key.createdAtMs() == null ? null : Instant.ofEpochMilli(key.createdAtMs()),
                    key.writers(),
                    key.epochsLeft()));
      }
    }

    @Override
    protected List<KeyList> run(OperatorClient operator, Console console) {
      return List.of(KeyList.of(operator.keys()));
    }
  }

  @Command(
      name = "retire",
      description = {
        "Destroy keys that are no longer needed.",
        "Every member then compacts its log and rewrites its store, so that none of its files contains the"
            + " keys. Earlier backups still do. This command is idempotent."
      },
      footer = "pawl keys retire 1926352102")
  static final class Retire extends ClusterCommand {
    @Parameters(
        paramLabel = "KEY_ID",
        arity = "1..*",
        description = "Keys to retire, as shown by `pawl keys list`.")
    private List<Long> ids = new ArrayList<>();

    private record Retired(long id, List<String> members) {
      @Override
      public String toString() {
        return "retired: key %s, removed from %s".formatted(id, String.join(", ", members));
      }
    }

    @Override
    protected List<Retired> run(OperatorClient operator, Console console) {
      List<DekId> keys = parseArgument(() -> ids.stream().map(DekId::new).toList());
      operator.keyChanges().retire(keys);
      List<String> members = operator.memberNames();
      return ids.stream().map(id -> new Retired(id, members)).toList();
    }
  }
}
