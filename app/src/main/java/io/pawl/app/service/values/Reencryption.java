// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.values;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.primitives.Longs;
import io.pawl.app.pipeline.Context;
import io.pawl.app.pipeline.Operation;
import io.pawl.domain.Command;
import io.pawl.domain.Page;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.ValueTable;
import io.pawl.domain.access.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Reencrypt;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Re-encrypts values under the active key, one log entry at a time. */
public record Reencryption(ValueCipher cipher) {
  private static final int MAX_NAMES_PER_STEP = 100;
  private static final int MAX_BYTES_PER_STEP = 1 << 20;

  /**
   * The result of one step.
   *
   * @param damaged the values that have a version which fails authentication, and is left unchanged
   * @param next the cursor at which the next step starts; empty when all values are done
   */
  public record Progress(int versions, List<String> damaged, Optional<String> next) {}

  private record Outdated(ValueName name, ValueVersion version, Bytes plaintext) {}

  private record Step(List<Outdated> versions, Set<String> damaged, Optional<String> next) {
    Progress progress() {
      return new Progress(versions.size(), List.copyOf(damaged), next);
    }
  }

  /** Re-encrypts some of the values that follow a cursor, which is empty for the first step. */
  public Operation<Progress> step(String after) {
    return Operation.readThenWrite(
        "value.reencrypt",
        Permission.OPERATOR,
        context ->
            context
                .blocking(() -> collect(context.state(), after))
                .thenCompose(step -> reencrypt(step, after, context)));
  }

  private CompletableFuture<Progress> reencrypt(Step step, String after, Context context) {
    if (context.earlierResult().map(Result::orThrow).isPresent()) {
      // The earlier attempt covered different versions, so the client must run this step again.
      return completedFuture(new Progress(0, List.of(), Optional.of(after)));
    }
    if (step.versions().isEmpty()) {
      return completedFuture(step.progress());
    }
    return cipher
        .encryptor(context)
        .thenApply(encryptor -> step.versions().stream().map(v -> toChange(v, encryptor)).toList())
        .thenCompose(changes -> context.propose(new Command.Write(context.now(), changes)))
        .thenApply(Result::orThrow)
        .thenApply(done -> step.progress());
  }

  private static ValueChange toChange(Outdated outdated, ValueCipher.Encryptor encryptor) {
    return new Reencrypt(
        outdated.name(),
        outdated.version().number(),
        outdated.version().revision(),
        encryptor.encrypt(outdated.name(), outdated.plaintext()));
  }

  private Step collect(State state, String after) {
    state.keys().ring().ifPresent(cipher.keys()::load);
    Optional<DekId> active = state.keys().activeStorageKey();
    List<Outdated> outdated = new ArrayList<>();
    Set<String> damaged = new TreeSet<>();
    String done = after;
    int bytes = 0;
    Page<ValueTable.Listed> values = state.values().listAll(nameAt(after), MAX_NAMES_PER_STEP);
    for (ValueTable.Listed value : values.items()) {
      for (ValueVersion version : value.history().versions()) {
        if (Optional.of(version.key()).equals(active)) {
          continue;
        }
        if (bytes > 0 && bytes + version.length() > MAX_BYTES_PER_STEP) {
          return new Step(outdated, damaged, Optional.of(done));
        }
        Optional<Bytes> plaintext =
            state
                .values()
                .envelope(value.name(), version)
                .flatMap(envelope -> decrypt(value.name(), envelope, damaged));
        // Damaged versions do not count, or they could hide the ones after them forever.
        if (plaintext.isPresent()) {
          outdated.add(new Outdated(value.name(), version, plaintext.get()));
          bytes += version.length() + 1;
        }
      }
      done = cursor(value.name());
    }
    return new Step(outdated, damaged, values.next(value -> cursor(value.name())));
  }

  private static String cursor(ValueName name) {
    return name.mount() + ":" + name.value();
  }

  private static Optional<ValueName> nameAt(String cursor) {
    if (cursor.isEmpty()) {
      return Optional.empty();
    }
    int colon = cursor.indexOf(':');
    Long mount = Longs.tryParse(cursor.substring(0, Math.max(0, colon)));
    checkArgument(mount != null, "The cursor must be one that an earlier step returned.");
    return Optional.of(new ValueName(mount, cursor.substring(colon + 1)));
  }

  private Optional<Bytes> decrypt(ValueName name, Bytes envelope, Set<String> damaged) {
    try {
      return Optional.of(ValueCipher.decrypt(cipher.keys().keystore(), name, envelope));
    } catch (Fault fault) {
      if (fault.sentinel() != Sentinel.INTEGRITY) {
        throw fault;
      }
      damaged.add(name.toString());
      return Optional.empty();
    }
  }
}
