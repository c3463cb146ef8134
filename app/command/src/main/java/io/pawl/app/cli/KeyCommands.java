// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.util.Objects.requireNonNull;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.Progress;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.cli.command.TimeArguments;
import io.pawl.app.client.OperatorClient;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Commands that manage data encryption keys and list the writers registered under them.
final class KeyCommands {
  private KeyCommands() {}

  @Command(
      description = "List and retire the data encryption keys.",
      footer = "pawl keys list",
      subcommands = {ListKeys.class, Retire.class})
  static final class Keys extends PawlCommand {}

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

    private record ActiveKeys(@Nullable Long storage, @Nullable Long raft) {}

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
        return "%s\n%s".formatted(table(), new Schedule(rotationPeriodSeconds));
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

  private record Schedule(long rotationPeriodSeconds) {
    @Override
    public String toString() {
      return rotationPeriodSeconds == 0
          ? "scheduled rotation: off"
          : "scheduled rotation: every "
              + TimeArguments.format(Duration.ofSeconds(rotationPeriodSeconds));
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
      operator.retireKeys(parseArgument(() -> ids.stream().map(DekId::new).toList()));
      List<String> members = operator.members().stream().map(MemberApi.MemberReport::name).toList();
      return ids.stream().map(id -> new Retired(id, members)).toList();
    }
  }

  @Command(
      description = {
        "Replace every data encryption key, and erase removed rows.",
        "Rotates both keys, retires all old keys, and has every member replace"
            + " its files. The cluster keeps serving. Every member must be running, and needs the disk"
            + " space for a snapshot and a copy of its store. Earlier backups still contain the old keys"
            + " and data. If the command fails or is interrupted, run it again."
      },
      footer = "pawl rekey")
  static final class Rekey extends ClusterCommand {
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
      AtomicLong since = new AtomicLong();
      try (Progress display = new Progress(console, /* isVisible= */ true)) {
        operator.rekey(progress -> {
          since.set(progress.since());
          show(progress, display);
        });
      }
      return List.of(new Rekeyed(since.get()));
    }

    static void show(KeyApi.RekeyProgress progress, Progress display) {
      switch (progress.stage()) {
        case "rotating" -> display.show("Rotating the keys");
        case "retiring" -> display.showRemaining("Retiring the old keys", progress.remaining());
        case "erasing" -> display.show("Rewriting every member's files");
        default -> display.close();
      }
    }
  }

  @Command(
      description = {
        "Compact every member's log and store.",
        "This frees disk space. To erase removed rows, run `pawl rekey` instead."
      },
      footer = "pawl compact")
  static final class Compact extends ClusterCommand {
    private record Compacted(List<String> members) {
      @Override
      public String toString() {
        return "compacted: " + String.join(", ", members);
      }
    }

    @Override
    protected List<Compacted> run(OperatorClient operator, Console console) {
      return List.of(new Compacted(operator.compact().members()));
    }
  }

  @Command(
      description = {
        "Generate a new data encryption key and make it the active key, now or on a schedule.",
        "The old key stays in `pawl keys list` until it is retired. With --purpose,"
            + " every run generates another key."
      },
      footer = "pawl rotate --purpose storage")
  static final class Rotate extends ClusterCommand {
    @Option(
        names = "--purpose",
        paramLabel = "storage|raft",
        description = "Key to rotate now: storage for stores and backups, raft for the log.")
    private @Nullable Purpose purpose;

    @Option(
        names = "--every",
        paramLabel = "DURATION|off",
        description = "Rotate both keys whenever they reach this age, such as 30d. At least 1h.")
    private @Nullable String every;

    private record NewKey(long id, Purpose purpose) {}

    private record Rotated(String outcome, long revision, List<NewKey> keys) {
      @Override
      public String toString() {
        return "rotated: new key %s, revision %s".formatted(keys.getFirst().id(), revision);
      }
    }

    @Override
    protected void checkUsage() {
      if ((purpose == null) == (every == null)) {
        throw usageError("Pass either --purpose or --every.");
      }
    }

    @Override
    protected List<? extends Record> run(OperatorClient operator, Console console) {
      if (purpose == null) {
        return List.of(schedule(operator, requireNonNull(every)));
      }
      KeyApi.RotateResponse rotated = operator.rotateKey(purpose);
      return List.of(
          new Rotated("accepted", rotated.revision(), List.of(new NewKey(rotated.key(), purpose))));
    }

    private Schedule schedule(OperatorClient operator, String text) {
      Duration period =
          text.equals("off")
              ? Duration.ZERO
              : parseArgument(() -> TimeArguments.parseDuration(text));
      operator.scheduleRotation(period);
      return new Schedule(period.toSeconds());
    }
  }

  @Command(
      description = "Inspect the writer registry.",
      footer = "pawl writers list",
      subcommands = ListWriters.class)
  static final class Writers extends PawlCommand {}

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
      Long keyId = dek;
      List<DekId> keys =
          keyId == null
              ? operator.keys().keys().stream().map(key -> new DekId(key.id())).toList()
              : List.of(parseArgument(() -> new DekId(keyId)));
      Stream<KeyApi.Writer> writers = keys.stream().flatMap(key -> operator.writers(key).stream());
      return List.of(new WriterList(writers.map(Writer::of).toList()));
    }
  }
}
