// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.server.state.policy.Capability.CREATE;
import static io.pawl.secrets.server.state.policy.Capability.DELETE;
import static io.pawl.secrets.server.state.policy.Capability.PATCH;
import static io.pawl.secrets.server.state.policy.Capability.READ;
import static io.pawl.secrets.server.state.policy.Capability.UPDATE;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.MarkKind;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Configure;
import io.pawl.secrets.features.kv.state.ValueChange.Delete;
import io.pawl.secrets.features.kv.state.ValueChange.Mark;
import io.pawl.secrets.features.kv.state.ValueChange.Permitted;
import io.pawl.secrets.features.kv.state.ValueChange.Undo;
import io.pawl.secrets.features.kv.state.ValueHistory;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Changes values. The member that serves a request encrypts it, so only ciphertext is proposed. */
public record ValueWrites(StorageCipher cipher, ValueReads reads) {

  /**
   * A write that took effect.
   *
   * @param at this member's clock, in Unix milliseconds
   */
  public record Written(long revision, long version, long at) {}

  /** A new version, and the settings that this member has for its value and its mount. */
  public record Stored(Written written, ValueMetadata metadata, ValueSettings defaults) {}

  public Operation<Written> put(Edit.Store edit) {
    return Operation.write("value.put", edit.permission(), context -> write(List.of(edit), context))
        .withResources(edit.path().toString());
  }

  /** Applies all edits, or none. They must be in one mount. */
  public Operation<Written> transact(List<Edit> edits) {
    checkArgument(
        !edits.isEmpty() && edits.size() <= Write.MAX_CHANGES,
        "A transaction must have 1 to %s changes.",
        Write.MAX_CHANGES);
    return Operation.write(
            "value.transaction",
            edits.stream().map(Edit::permission).toList(),
            context -> write(edits, context))
        .withResources(edits.stream().map(edit -> edit.path().toString()).toList());
  }

  /** Deletes the current version, or removes the value and its history permanently. */
  public Operation<Written> delete(ValuePath path, Condition condition, boolean withHistory) {
    Delete change = path.deletion(condition, withHistory);
    return delete(path, change, context -> propose(List.of(path), List.of(change), context));
  }

  /** Like {@link #delete}, but succeeds if there is no such value. */
  public Operation<Void> deleteIfPresent(ValuePath path, boolean withHistory) {
    Delete change = path.deletion(Condition.NONE, withHistory);
    return delete(path, change, context -> proposeIfPresent(path, change, context));
  }

  private static <T> Operation<T> delete(
      ValuePath path, Delete change, Operation.Body<Context.Write, T> body) {
    return Operation.write(
            change.withHistory() ? "value.purge" : "value.delete",
            path.permission(change.withHistory() ? Section.METADATA : Section.DATA, DELETE),
            body)
        .withResources(path.toString());
  }

  /**
   * Stores the previous version again as a new one; after a deletion, the deleted version. With
   * Vault's API, that takes undeleting it, reading it and writing it, so all three must be granted.
   */
  public Operation<Written> undo(ValuePath path, Condition condition) {
    Undo undo = new Undo(path.name(), condition);
    return Operation.write(
            "value.undo",
            List.of(
                path.permission(Section.UNDELETE, UPDATE),
                path.permission(Section.DATA, READ),
                path.permission(Section.DATA, UPDATE)),
            context -> propose(List.of(path), List.of(undo), context))
        .withPrerequisite(context -> new UndoSources(cipher).reencrypt(path.name(), context))
        .withResources(path.toString());
  }

  /** Deletes, restores or destroys versions. Succeeds if there is no such value. */
  public Operation<Void> mark(ValuePath path, MarkKind kind, List<Long> versions) {
    Mark change = new Mark(path.name(), kind, versions);
    Section section =
        switch (kind) {
          case DELETE -> Section.DELETE;
          case RESTORE -> Section.UNDELETE;
          case DESTROY -> Section.DESTROY;
        };
    return Operation.write(
            "version." + Ascii.toLowerCase(kind.name()),
            path.permission(section, UPDATE),
            context -> proposeIfPresent(path, change, context))
        .withResources(path.toString());
  }

  /** Changes the metadata of a value, which need not have a version yet. */
  public Operation<Done> configure(ValuePath path, ValueMetadata.Update update) {
    return Operation.write(
            "value.configure",
            update.isPatch()
                ? path.permission(Section.METADATA, PATCH)
                : path.permission(Section.METADATA, CREATE, UPDATE),
            context -> {
              Permitted permitted =
                  update.isPatch() ? Permitted.BOTH : permitted(path, Section.METADATA, context);
              Configure change = new Configure(path.name(), permitted, update);
              return context.proposeOrFail(new Write(context.now(), List.of(change)));
            })
        .withResources(path.toString());
  }

  /** Changes the defaults for the values of a mount. */
  public Operation<Done> configureDefaults(Mount mount, ValueSettings.Update update) {
    return Operation.write(
            "mount.configure",
            Permission.on(mount.path() + "config", UPDATE),
            context -> {
              Mount.Settings old = context.lookUpMount(mount).settings();
              Mount.Settings changed = old.with(update.applyTo(old.values()));
              return context.proposeOrFail(new MountChange.Tune(mount.with(changed)));
            })
        .withResources(mount.path());
  }

  /**
   * Stores a value as Vault's clients do.
   *
   * @param expected the number that the newest version must have, if any; 0 if it must have none
   */
  public Operation<Stored> putIfVersion(
      ValuePath path, Optional<Long> expected, String type, Bytes value) {
    Edit.Store edit = new Edit.Store(path, Condition.NONE, type, value);
    if (expected.isEmpty()) {
      return put(edit).mapInContext((written, context) -> stored(path, written, context));
    }
    return readModifyWrite(
        "value.put",
        path,
        edit.permission(),
        Set.of(),
        context ->
            encrypt(
                new Edit.Store(path, atVersion(path, expected.get(), context), type, value),
                permitted(path, Section.DATA, context),
                context));
  }

  /**
   * Replaces a value with a function of its plaintext, without losing a concurrent write.
   *
   * @param expected the number that the newest version must have, if any
   */
  public Operation<Stored> update(
      ValuePath path, Optional<Long> expected, String type, UnaryOperator<Bytes> update) {
    return readModifyWrite(
        "value.patch",
        path,
        path.permission(Section.DATA, PATCH),
        expected.isPresent() ? Set.of() : Set.of(KvError.VERSION_MISMATCH),
        context -> {
          Optional<Condition> required = expected.map(number -> atVersion(path, number, context));
          return current(path, context)
              .thenCompose(
                  current -> {
                    Condition condition = required.orElseGet(() -> implied(path, current, context));
                    Bytes updated = update.apply(current.plaintext().orElseThrow());
                    return encrypt(
                        new Edit.Store(path, condition, type, updated), Permitted.BOTH, context);
                  });
        });
  }

  private static Operation<Stored> readModifyWrite(
      String name,
      ValuePath path,
      Permission permission,
      Set<Sentinel> conflicts,
      Operation.Body<Context.Read, Write> modify) {
    return Operation.readModifyWrite(name, permission, conflicts, modify)
        .mapInContext(
            (decided, context) -> {
              Result result = forCaller(decided.result(), List.of(path), context);
              long at = decided.command().map(Write::at).orElseGet(context::now);
              return stored(path, written(result, at, context), context);
            })
        .withResources(path.toString());
  }

  private CompletableFuture<ValueReads.Value> current(ValuePath path, Context context) {
    return reads
        .read(path.name(), ValueReads.LATEST, context)
        .thenApply(
            found ->
                found
                    .filter(value -> value.plaintext().isPresent())
                    .orElseThrow(() -> ValueReads.notFound(path, ValueReads.LATEST)));
  }

  private CompletableFuture<Write> encrypt(Edit.Store edit, Permitted permitted, Context context) {
    return cipher
        .sealer(context)
        .thenApply(sealer -> edit.toChange(permitted, sealer))
        .thenApply(put -> new Write(context.now(), defaults(edit.path(), context), List.of(put)));
  }

  /**
   * Returns the condition that the value is unchanged since it was read. Enforces {@code
   * cas_required} here, because apply would mistake this condition for the client's own.
   */
  private static Condition implied(ValuePath path, ValueReads.Value current, Context context) {
    if (current.metadata().settings().combinedWith(defaults(path, context)).casRequired()) {
      throw KvError.CONDITION_REQUIRED.fault("%s has cas_required set.", path);
    }
    return new Condition(current.version().revision());
  }

  /** Translates a version number into a condition on the revision, which never repeats. */
  private static Condition atVersion(ValuePath path, long expected, Context context) {
    Optional<ValueHistory> history = ValueReads.history(path.name(), context);
    long newest = history.map(ValueHistory::newestNumber).orElse(0L);
    if (newest != expected) {
      throw KvError.VERSION_MISMATCH.fault("%s is at version %s, not %s.", path, newest, expected);
    }
    return history
        .flatMap(ValueHistory::current)
        .map(version -> new Condition(version.revision()))
        .orElse(Condition.ABSENT);
  }

  private CompletableFuture<Written> write(List<Edit> edits, Context.Write context) {
    return cipher
        .sealer(context)
        .thenApply(
            sealer ->
                edits.stream()
                    .map(
                        edit ->
                            edit.toChange(permitted(edit.path(), Section.DATA, context), sealer))
                    .toList())
        .thenCompose(changes -> propose(Lists.transform(edits, Edit::path), changes, context));
  }

  private static Permitted permitted(ValuePath path, Section section, Context.Read context) {
    return new Permitted(
        context.permits(path.permission(section, CREATE)),
        context.permits(path.permission(section, UPDATE)));
  }

  private static CompletableFuture<Void> proposeIfPresent(
      ValuePath path, ValueChange change, Context.Write context) {
    return context
        .propose(new Write(context.now(), defaults(path, context), List.of(change)))
        .thenAccept(
            result -> {
              if (!isRefused(result, KvError.VALUE_UNKNOWN)) {
                result.orThrow();
              }
            });
  }

  private static CompletableFuture<Written> propose(
      List<ValuePath> paths, List<ValueChange> changes, Context.Write context) {
    long at = context.now();
    return context
        .propose(new Write(at, defaults(paths.get(0), context), changes))
        .thenApply(result -> written(forCaller(result, paths, context), at, context));
  }

  private static ValueSettings defaults(ValuePath path, Context context) {
    return KvMounts.defaultsOf(context.lookUpMount(path.mount()));
  }

  /**
   * Removes the current ETag from a conflict, unless the caller may read all the values. Completes
   * the name that a refusal starts with to a path, which the state machine does not know.
   */
  private static Result forCaller(Result result, List<ValuePath> paths, Context.Read context) {
    if (!(result instanceof Refused refused)) {
      return result;
    }
    if (refused.sentinel() == KvError.VERSION_MISMATCH
        && !paths.stream().allMatch(path -> context.permits(path.permission(Section.DATA, READ)))) {
      return new Refused(KvError.VERSION_MISMATCH, "A precondition does not hold.");
    }
    return paths.stream().anyMatch(path -> refused.detail().startsWith(path.name().value() + " "))
        ? new Refused(refused.sentinel(), paths.get(0).mount().path() + refused.detail())
        : refused;
  }

  private static boolean isRefused(Result result, Sentinel reason) {
    return result instanceof Refused refused && refused.sentinel() == reason;
  }

  private static Stored stored(ValuePath path, Written written, Context context) {
    ValueHistory history =
        ValueTable.history(context.state(), path.name())
            .orElseGet(() -> ValueHistory.empty(written.at()));
    return new Stored(written, history.metadata(), defaults(path, context));
  }

  private static Written written(Result result, long at, Context context) {
    Done done = result.orThrow();
    context.accessed(done.version());
    return new Written(done.revision(), done.version(), at);
  }
}
