// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.values;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.common.base.Ascii;
import io.pawl.app.pipeline.Context;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.service.values.ValueCipher.Encryptor;
import io.pawl.domain.Command.Write;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Done;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Undo;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Changes values. The member that serves a request encrypts it, so only ciphertext is proposed. */
public record ValueWrites(ValueCipher cipher, ValueReads reads) {

  /**
   * A write that took effect.
   *
   * @param at this member's clock, in Unix milliseconds
   */
  public record Written(long revision, long version, long at) {}

  public Operation<Written> put(Edit.Store edit) {
    return Operation.write(
        "value.put",
        Permission.on("secret/data/" + edit.name(), Capability.UPDATE),
        context -> write(List.of(edit), 0, context));
  }

  /** Applies all edits, or none. */
  public Operation<Written> transact(List<Edit> edits) {
    checkArgument(
        !edits.isEmpty() && edits.size() <= Write.MAX_CHANGES,
        "A transaction must have 1 to %s changes.",
        Write.MAX_CHANGES);
    return Operation.write(
        "value.transaction",
        edits.stream()
            .map(edit -> Permission.on("secret/data/" + edit.name(), Capability.UPDATE))
            .toList(),
        context -> write(edits, 0, context));
  }

  /** Deletes the current version, or removes the value and its history permanently. */
  public Operation<Written> delete(ValueName name, Condition condition, boolean withHistory) {
    Delete change = new Delete(name, condition, withHistory);
    return change(withHistory ? "value.purge" : "value.delete", change);
  }

  /** Like {@link #delete}, but succeeds if there is no such value. */
  public Operation<Void> deleteIfPresent(ValueName name, boolean withHistory) {
    Delete change = new Delete(name, Condition.NONE, withHistory);
    return changeIfPresent(withHistory ? "value.purge" : "value.delete", change);
  }

  /** Stores the previous version again as a new one; after a deletion, the deleted version. */
  public Operation<Written> undo(ValueName name, Condition condition) {
    return change("value.undo", new Undo(name, condition));
  }

  /** Deletes, restores or destroys versions. Succeeds if there is no such value. */
  public Operation<Void> mark(ValueName name, Mark.Kind kind, List<Long> versions) {
    String operation = "version." + Ascii.toLowerCase(kind.name());
    return changeIfPresent(operation, new Mark(name, kind, versions));
  }

  /** Stores a value if its newest version has this number. Version 0 means that it has none. */
  public Operation<Written> putIfVersion(ValueName name, long expected, String type, Bytes value) {
    return Operation.readThenWrite(
        "value.put",
        Permission.on("secret/data/" + name, Capability.UPDATE),
        context ->
            ifVersion(
                name,
                expected,
                context,
                condition ->
                    write(List.of(new Edit.Store(name, condition, type, value)), 0, context)));
  }

  /**
   * Replaces a value with a function of its plaintext, without losing a concurrent write.
   *
   * @param expected the number that the newest version must have, if any
   */
  public Operation<Written> update(
      ValueName name, Optional<Long> expected, String type, UnaryOperator<Bytes> update) {
    Update work = new Update(name, type, update);
    return Operation.readThenWrite(
        "value.patch",
        Permission.on("secret/data/" + name, Capability.UPDATE),
        context ->
            expected.isPresent()
                ? ifVersion(name, expected.get(), context, only -> update(work, only, 0, context))
                : updateLatest(work, 0, context));
  }

  private record Update(ValueName name, String type, UnaryOperator<Bytes> function) {}

  private CompletableFuture<Written> updateLatest(Update work, int conflicts, Context context) {
    return update(work, Condition.NONE, conflicts, context)
        .exceptionallyCompose(
            failure -> {
              if (!(failure.getCause() instanceof Fault fault
                  && fault.sentinel() == Sentinel.VERSION_MISMATCH)) {
                return failedFuture(failure);
              }
              if (context.isOverdue()) {
                throw new Fault(Sentinel.OVERLOADED, work.name() + " changes too often.");
              }
              return context
                  .barrier()
                  .thenCompose(current -> updateLatest(work, conflicts + 1, context));
            });
  }

  private CompletableFuture<Written> update(
      Update work, Condition required, int conflicts, Context context) {
    return reads
        .read(work.name(), ValueReads.LATEST, version -> !version.deleted(), context)
        .thenCompose(
            found -> {
              Bytes plaintext =
                  found
                      .flatMap(ValueReads.Value::plaintext)
                      .orElseThrow(() -> ValueReads.notFound(work.name(), ValueReads.LATEST));
              Condition condition =
                  required.equals(Condition.NONE)
                      ? new Condition(found.orElseThrow().version().revision())
                      : required;
              Bytes updated = work.function().apply(plaintext);
              Edit edit = new Edit.Store(work.name(), condition, work.type(), updated);
              return write(List.of(edit), conflicts, context);
            });
  }

  /** Translates a version number into a condition on the revision, which never repeats. */
  private static CompletableFuture<Written> ifVersion(
      ValueName name,
      long expected,
      Context context,
      Function<Condition, CompletableFuture<Written>> write) {
    Optional<ValueHistory> history = context.state().values().history(name);
    // Checked second: the version just read may be the one that an earlier attempt stored.
    Optional<Result> earlier = context.earlierResult();
    if (earlier.isPresent()) {
      return completedFuture(written(earlier.get(), context.now(), context));
    }
    long newest = history.map(all -> all.newest().number()).orElse(0L);
    if (newest != expected) {
      throw new Fault(
          Sentinel.VERSION_MISMATCH,
          "%s is at version %s, not %s.".formatted(name, newest, expected));
    }
    return write.apply(
        history
            .flatMap(ValueHistory::current)
            .map(version -> new Condition(version.revision()))
            .orElse(Condition.ABSENT));
  }

  private CompletableFuture<Written> write(List<Edit> edits, int alternative, Context context) {
    return cipher
        .encryptor(context)
        .thenApply(encryptor -> edits.stream().map(edit -> encrypt(edit, encryptor)).toList())
        .thenCompose(changes -> propose(changes, alternative, context));
  }

  private static ValueChange encrypt(Edit edit, Encryptor encryptor) {
    if (edit instanceof Edit.Store store) {
      Bytes envelope = encryptor.encrypt(store.name(), store.plaintext());
      return new Put(store.name(), store.condition(), store.type(), envelope);
    }
    return new Delete(edit.name(), ((Edit.Remove) edit).condition(), false);
  }

  private static Operation<Written> change(String operation, ValueChange change) {
    return Operation.write(
        operation,
        Permission.on("secret/data/" + change.name(), Capability.UPDATE),
        context -> propose(List.of(change), 0, context));
  }

  private static Operation<Void> changeIfPresent(String operation, ValueChange change) {
    return Operation.write(
        operation,
        Permission.on("secret/data/" + change.name(), Capability.UPDATE),
        context ->
            context
                .propose(new Write(context.now(), List.of(change)))
                .thenAccept(
                    result -> {
                      if (!(result instanceof Refused refused
                          && refused.sentinel() == Sentinel.VALUE_UNKNOWN)) {
                        result.orThrow();
                      }
                    }));
  }

  private static CompletableFuture<Written> propose(
      List<ValueChange> changes, int alternative, Context context) {
    long at = context.now();
    return context
        .propose(new Write(at, changes), alternative)
        .thenApply(result -> written(result, at, context));
  }

  private static Written written(Result result, long at, Context context) {
    Done done = result.orThrow();
    context.accessed(done.version());
    return new Written(done.revision(), done.version(), at);
  }
}
