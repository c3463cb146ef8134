// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.values;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Utf8;
import io.pawl.app.pipeline.Context;
import io.pawl.app.pipeline.Operation;
import io.pawl.domain.Page;
import io.pawl.domain.State;
import io.pawl.domain.ValueTable;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Reads values, their histories and their changes. Every read is linearizable. */
public record ValueReads(ValueCipher cipher, ChangeHub changes) {
  /** In place of a version number: the newest version. */
  public static final long LATEST = 0;

  private static final int MAX_CHILDREN = 10_000;
  private static final int MAX_CHILDREN_KIB = 256;

  /**
   * A version of a value.
   *
   * @param plaintext empty if the version is withheld because it is deleted
   */
  public record Value(ValueVersion version, Optional<Bytes> plaintext) {}

  /** The current version of a value. */
  public record Entry(ValueName name, ValueVersion version) {}

  /**
   * A part of a listing.
   *
   * @param next the name after which the listing continues
   */
  public record Listing(List<Entry> entries, Optional<String> next) {}

  /** Reads a value. A deleted version can still be read by its number, until it is destroyed. */
  public Operation<Value> get(ValueName name, long number) {
    Predicate<ValueVersion> isReadable =
        version -> number == LATEST ? !version.deleted() : !version.destroyed();
    return Operation.read(
        "value.get",
        Permission.on("secret/data/" + name.value(), Capability.READ),
        context ->
            read(name, number, isReadable, context)
                .thenApply(
                    found ->
                        found
                            .filter(value -> value.plaintext().isPresent())
                            .orElseThrow(() -> notFound(name, number))));
  }

  /** Reads a value, or only the metadata of a version that is deleted. */
  public Operation<Value> getUnlessDeleted(ValueName name, long number) {
    return Operation.read(
        "value.get",
        Permission.on("secret/data/" + name.value(), Capability.READ),
        context ->
            read(name, number, version -> !version.deleted(), context)
                .thenApply(found -> found.orElseThrow(() -> notFound(name, LATEST))));
  }

  /** Reads a value for Pawl's own use, as part of an operation that does not reveal it. */
  public CompletableFuture<Optional<Bytes>> current(ValueName name, Context context) {
    return read(name, LATEST, version -> true, context)
        .thenApply(found -> found.flatMap(Value::plaintext));
  }

  CompletableFuture<Optional<Value>> read(
      ValueName name, long number, Predicate<ValueVersion> isReadable, Context context) {
    State state = context.state();
    Optional<ValueVersion> found =
        state
            .values()
            .history(name)
            .flatMap(all -> number == LATEST ? Optional.of(all.newest()) : all.version(number));
    if (found.filter(isReadable).isEmpty()) {
      return completedFuture(found.map(version -> new Value(version, Optional.empty())));
    }
    ValueVersion version = found.get();
    // For the ciphertext, the plaintext and the response, so that a refusal wastes no decryption.
    context.reserve(3L * version.length());
    Optional<Bytes> envelope = state.values().envelope(name, version);
    if (envelope.isEmpty()) {
      // Either a commit came between the two reads, or the store has lost a row.
      if (state
          .values()
          .history(name)
          .flatMap(all -> all.version(version.number()))
          .equals(found)) {
        throw new Fault(
            Sentinel.STORED_VALUE_MALFORMED, "The ciphertext of %s is missing.".formatted(name));
      }
      return read(name, number, isReadable, context);
    }
    context.accessed(version.number());
    // Re-encryption may have replaced the envelope since the history was read.
    DekId key = Envelope.key(envelope.get()).orElseThrow();
    return cipher
        .decrypt(name, key, envelope.get(), context)
        .thenApply(plaintext -> Optional.of(new Value(version, Optional.of(plaintext))));
  }

  public Operation<ValueHistory> history(ValueName name) {
    return Operation.read(
        "value.history",
        Permission.on("secret/data/" + name.value(), Capability.READ),
        context ->
            completedFuture(
                context.state().values().history(name).orElseThrow(() -> notFound(name, LATEST))));
  }

  /** Lists the values whose names start with the prefix and follow {@code after}, in order. */
  public Operation<Listing> list(String prefix, String after, int limit) {
    return Operation.read(
        "value.list",
        Permission.on("secret/data/" + prefix, Capability.READ),
        context ->
            context.blocking(
                () ->
                    listing(
                        context.state().values().list(Mount.DEFAULT.id(), prefix, after, limit))));
  }

  private static Listing listing(Page<ValueTable.Listed> scanned) {
    return new Listing(
        scanned.items().stream()
            .filter(value -> value.history().current().isPresent())
            .map(value -> new Entry(value.name(), value.history().newest()))
            .toList(),
        scanned.next(value -> value.name().value()));
  }

  /**
   * Lists the direct children of a directory. Subdirectories have a trailing slash. The result is
   * not paginated, so a large directory is refused.
   */
  public Operation<List<String>> children(String directory) {
    return Operation.read(
        "value.list",
        Permission.on("secret/data/" + directory, Capability.READ),
        context -> context.blocking(() -> children(directory, context.state())));
  }

  private static List<String> children(String directory, State state) {
    List<String> children = new ArrayList<>();
    int bytes = 0;
    for (Iterator<String> all = state.values().children(Mount.DEFAULT.id(), directory).iterator();
        all.hasNext(); ) {
      String child = all.next();
      children.add(child);
      bytes += Utf8.encodedLength(child);
      if (children.size() > MAX_CHILDREN || bytes > MAX_CHILDREN_KIB << 10) {
        throw new Fault(
            Sentinel.DIRECTORY_TOO_LARGE,
            "Directory '%s' has more than %s entries, or more than %s KiB of names."
                .formatted(directory, MAX_CHILDREN, MAX_CHILDREN_KIB));
      }
    }
    if (children.isEmpty()) {
      throw new Fault(Sentinel.VALUE_UNKNOWN, "Directory '%s' is empty.".formatted(directory));
    }
    return children;
  }

  /**
   * Follows the changes of the values whose names start with the prefix.
   *
   * @param after the revision after which the feed starts; empty for the current one
   */
  public Operation<ChangeFeed> watch(String prefix, Optional<Long> after) {
    checkArgument(
        Utf8.encodedLength(prefix) <= ValueName.MAX_LENGTH,
        "A prefix must not exceed %s bytes.",
        ValueName.MAX_LENGTH);
    return Operation.read(
        "value.watch",
        Permission.on("secret/data/" + prefix, Capability.READ),
        context -> {
          long newest = context.state().revision();
          long start = after.orElse(newest);
          checkArgument(start >= 0, "The revision must not be negative.");
          checkArgument(
              start <= newest, "Revision %s is in the future. The newest is %s.", start, newest);
          return completedFuture(new ChangeFeed(context, changes, prefix, start));
        });
  }

  static Fault notFound(ValueName name, long number) {
    return number == LATEST
        ? new Fault(Sentinel.VALUE_UNKNOWN, "%s does not exist.".formatted(name))
        : new Fault(Sentinel.VERSION_UNKNOWN, "%s has no version %s.".formatted(name, number));
  }
}
