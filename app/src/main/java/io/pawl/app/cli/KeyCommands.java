// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.client.KeyApi;
import io.pawl.app.client.PawlClient;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyState;
import io.pawl.domain.key.Purpose;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Commands that manage data encryption keys and list the writers registered under them. */
final class KeyCommands {
  private KeyCommands() {}

  @Command(
      description =
          "List the data encryption keys (DEKs), with their ciphertext and writer counts.",
      footer = "pawl keys")
  static final class Keys extends ClusterCommand {

    private record ListedKey(
        long id,
        Purpose purpose,
        KeyState state,
        @Nullable Long createdAtMs,
        long revision,
        long values,
        int writers,
        int epochsLeft) {

      static ListedKey of(KeyApi.Key key) {
        return new ListedKey(
            key.id(),
            key.purpose(),
            key.state(),
            key.created().map(Instant::toEpochMilli).orElse(null),
            key.revision(),
            key.versions(),
            key.writers(),
            key.epochsLeft());
      }
    }

    private record ActiveKeys(@Nullable Long storage, @Nullable Long raft) {}

    private record KeyList(String clusterId, ActiveKeys active, List<ListedKey> keys) {
      private static KeyList of(KeyApi.KeyList response) {
        List<ListedKey> keys = response.keys().stream().map(ListedKey::of).toList();
        return new KeyList(
            response.cluster(),
            new ActiveKeys(active(keys, Purpose.STORAGE), active(keys, Purpose.RAFT)),
            keys);
      }

      private static @Nullable Long active(List<ListedKey> keys, Purpose purpose) {
        return keys.stream()
            .filter(key -> key.purpose() == purpose && key.state() == KeyState.ACTIVE)
            .map(ListedKey::id)
            .findFirst()
            .orElse(null);
      }

      @Override
      public String toString() {
        return TextTable.format(
            "KEY, PURPOSE, STATE, CREATED, CIPHERTEXTS, WRITERS, EPOCHS LEFT",
            keys,
            key ->
                Arrays.asList(
                    key.id(),
                    key.purpose(),
                    key.state(),
                    key.createdAtMs() == null ? null : Instant.ofEpochMilli(key.createdAtMs()),
                    key.values(),
                    key.writers(),
                    key.epochsLeft()));
      }
    }

    @Override
    protected Stream<KeyList> run(PawlClient pawl, Console console) {
      return Stream.of(KeyList.of(pawl.keys()));
    }
  }

  @Command(
      description = {
        "Generate a new data encryption key and make it the active key.",
        "Old keys are retained to decrypt existing data; see `pawl rewrite`. This command is not"
            + " idempotent: every run generates another key."
      },
      footer = "pawl rotate --purpose storage")
  static final class Rotate extends ClusterCommand {
    @Option(
        names = "--purpose",
        required = true,
        paramLabel = "storage|raft",
        description = "Key to rotate: storage for values, raft for the log and snapshots.")
    private Purpose purpose = Purpose.STORAGE;

    private record NewKey(long id, Purpose purpose) {}

    private record Rotated(String outcome, long revision, List<NewKey> keys) {
      @Override
      public String toString() {
        return "rotated: new key %s, revision %s".formatted(keys.get(0).id(), revision);
      }
    }

    @Override
    protected Stream<Rotated> run(PawlClient pawl, Console console) {
      KeyApi.RotateResponse rotated = pawl.rotateKey(purpose);
      return Stream.of(
          new Rotated("accepted", rotated.revision(), List.of(new NewKey(rotated.key(), purpose))));
    }
  }

  @Command(
      description = {
        "Re-encrypt values that still use an old key with the active key.",
        "It is safe to interrupt this command and run it again."
      },
      footer = "pawl rewrite")
  static final class Rewrite extends ClusterCommand {
    private record Rewritten(long rewritten, long left, List<String> damaged) {
      @Override
      public String toString() {
        return "rewritten: %s, left: %s%s"
            .formatted(
                rewritten,
                left,
                damaged.isEmpty() ? "" : ", damaged: " + String.join(", ", damaged));
      }
    }

    @Override
    protected Stream<Rewritten> run(PawlClient pawl, Console console) {
      List<KeyApi.ReencryptResponse> batches = pawl.reencryptValues().toList();
      long left =
          pawl.keys().keys().stream()
              .filter(key -> key.state() == KeyState.OLD)
              .mapToLong(KeyApi.Key::versions)
              .sum();
      return Stream.of(
          new Rewritten(
              batches.stream().mapToLong(KeyApi.ReencryptResponse::reencrypted).sum(),
              left,
              batches.stream().flatMap(batch -> batch.damaged().stream()).distinct().toList()));
    }
  }

  @Command(
      description = {
        "List the writers registered under each key, with their nonce slots and epochs.",
        "A writer is a member or an application that encrypts data. Its slot and epoch are part of"
            + " every nonce it uses."
      },
      footer = "pawl writers --dek 1926352102")
  static final class Writers extends ClusterCommand {
    @Option(
        names = "--dek",
        paramLabel = "KEY_ID",
        description = "List only the writers of this key, as shown by `pawl keys`.")
    private @Nullable Long dek;

    private record Writer(
        long dekId,
        String slot,
        String nodeId,
        int firstSeen,
        int lastSeen,
        @Nullable String incarnation) {

      static Writer of(KeyApi.Writer writer) {
        return new Writer(
            writer.key(),
            writer.slot(),
            writer.node(),
            writer.first(),
            writer.last(),
            writer.incarnation().orElse(null));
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
    protected Stream<WriterList> run(PawlClient pawl, Console console) {
      Long keyId = dek;
      List<DekId> keys =
          keyId == null
              ? pawl.keys().keys().stream().map(key -> new DekId(key.id())).toList()
              : List.of(parseArgument(() -> new DekId(keyId)));
      return Stream.of(
          new WriterList(
              keys.stream()
                  .flatMap(key -> pawl.cluster().writers(key).stream())
                  .map(Writer::of)
                  .toList()));
    }
  }
}
