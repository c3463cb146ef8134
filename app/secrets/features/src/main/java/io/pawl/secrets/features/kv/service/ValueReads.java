// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Ascii;
import com.google.common.base.Utf8;
import io.pawl.core.internal.replica.clock.ClockReading;
import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.features.kv.state.ValueHistory;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.features.kv.state.ValueVersion;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.token.Lifetime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Reads values, their histories and their changes. Every read is linearizable. */
public record ValueReads(StorageCipher cipher, ChangeHub changes) {
  /** In place of a version number: the newest version. */
  public static final long LATEST = 0;

  private static final int MAX_CHILDREN = 10_000;
  private static final int MAX_CHILDREN_KIB = 256;

  /**
   * The total length of the names that a search may skip. Further mismatches count toward the
   * page's limit, so a page of a search costs at most two pages of a listing of long names.
   */
  private static final int MAX_SKIPPED_CHARS = StatePage.MAX_BYTES;

  /**
   * A version of a value.
   *
   * @param plaintext empty if the version is withheld because it is deleted
   */
  public record Value(ValueMetadata metadata, ValueVersion version, Optional<Bytes> plaintext) {}

  /** A plaintext, and for how many milliseconds a client may cache it by default. */
  public record Leased(Bytes plaintext, long defaultTtl) {}

  /** The current version of a value. */
  public record Entry(ValueName name, ValueVersion version) {}

  /**
   * A part of a listing.
   *
   * @param next the name after which the listing continues
   */
  public record Listing(List<Entry> entries, Optional<String> next) {}

  /**
   * The direct children of a directory.
   *
   * @param deleted the values among them that have no current version
   */
  public record Directory(List<String> children, List<String> deleted) {}

  /**
   * Reads a version. One that is deleted must be restored first, which takes another permission.
   */
  public Operation<Value> get(ValuePath path, long number) {
    return getUnlessDeleted(path, number)
        .map(
            value -> {
              if (value.plaintext().isEmpty()) {
                throw notFound(path, number);
              }
              return value;
            });
  }

  /** Reads the current version, with the default TTL of its mount. */
  public Operation<Leased> getLeased(ValuePath path) {
    return get(path, LATEST)
        .mapInContext(
            (value, context) ->
                new Leased(
                    value.plaintext().orElseThrow(),
                    Lifetime.defaultTtlOf(context.lookUpMount(path.mount()).settings())));
  }

  /** Reads a version, or only its metadata if it is deleted. */
  public Operation<Value> getUnlessDeleted(ValuePath path, long number) {
    return Operation.read(
            "value.get",
            path.permission(Section.DATA, Capability.READ),
            context ->
                read(path.name(), number, context)
                    .thenApply(found -> found.orElseThrow(() -> notFound(path, number))))
        .withResources(path.toString());
  }

  /** Reads a value for Pawl's own use, as part of an operation that does not reveal it. */
  public CompletableFuture<Optional<Bytes>> current(ValueName name, Context context) {
    return read(name, LATEST, context).thenApply(found -> found.flatMap(Value::plaintext));
  }

  CompletableFuture<Optional<Value>> read(ValueName name, long number, Context context) {
    State state = context.state();
    Optional<ValueHistory> history = history(name, context);
    Optional<ValueVersion> found =
        history.flatMap(all -> number == LATEST ? all.newest() : all.version(number));
    if (found.isEmpty()) {
      return completedFuture(Optional.empty());
    }
    ValueMetadata metadata = history.orElseThrow().metadata();
    ValueVersion version = found.get();
    if (version.deleted()) {
      return completedFuture(Optional.of(new Value(metadata, version, Optional.empty())));
    }
    // Reserve for the ciphertext, plaintext and response now, so a refusal wastes no decryption.
    context.reserve(3L * version.length());
    Optional<Bytes> envelope = ValueTable.envelope(state, name, version);
    if (envelope.isEmpty()) {
      // Either a commit came between the two reads, or the store has lost a row.
      if (ValueTable.history(state, name)
          .flatMap(all -> all.version(version.number()))
          .equals(found)) {
        throw CoreError.STORED_VALUE_MALFORMED.fault("The ciphertext of %s is missing.", name);
      }
      return read(name, number, context);
    }
    context.accessed(version.number());

    return cipher
        .decrypt(name.bind(envelope.get()), context)
        .thenApply(plaintext -> Optional.of(new Value(metadata, version, Optional.of(plaintext))));
  }

  public Operation<ValueHistory> history(ValuePath path) {
    return Operation.read(
            "value.history",
            path.permission(Section.METADATA, Capability.READ),
            context ->
                completedFuture(
                    history(path.name(), context).orElseThrow(() -> notFound(path, LATEST))))
        .withResources(path.toString());
  }

  /** The defaults for the values of a KV mount. */
  public Operation<ValueSettings> defaults(Mount mount) {
    return Operation.read(
            "mount.config",
            Permission.on(mount.path() + "config", Capability.READ),
            context -> completedFuture(context.lookUpMount(mount).settings().values()))
        .withResources(mount.path());
  }

  static Optional<ValueHistory> history(ValueName name, Context context) {
    return ValueTable.history(context.state(), name)
        .map(history -> context.time().evaluate(history::asOf));
  }

  /**
   * Lists the values that follow {@code after} and that the caller may see, in order.
   *
   * @param search text that the rest of a name must contain, ignoring ASCII case
   */
  public Operation<Listing> list(ValuePrefix prefix, String search, String after, int limit) {
    return Operation.read(
            "value.list",
            prefix.permission(),
            context -> context.blocking(() -> list(prefix, search, after, limit, context)))
        .withResources(prefix.toString());
  }

  private static Listing list(
      ValuePrefix prefix, String search, String after, int limit, Context.Read context) {
    String text = Ascii.toLowerCase(search);
    Predicate<ValueName> matches =
        name -> Ascii.toLowerCase(name.value()).indexOf(text, prefix.text().length()) >= 0;
    AtomicLong skippedChars = new AtomicLong();
    Predicate<ValueName> takesSlot =
        name -> {
          // Hidden names are never matched, so timing does not reveal whether they would match.
          if (prefix.reveals(name, context)) {
            return matches.test(name)
                || skippedChars.addAndGet(name.value().length()) > MAX_SKIPPED_CHARS;
          }
          // Fail rather than end the page here, because its cursor would reveal a hidden name.
          if (context.isOverdue()) {
            throw LogError.OVERLOADED.fault("Listing %s takes too long.", prefix);
          }
          return false;
        };
    long mount = prefix.mount().id();
    // Keep hidden names from affecting the scan's duration, which could confirm a guessed name.
    String cursor = prefix.coarsen(after, context);
    StatePage<ValueTable.Listed> scanned =
        prefix.mayBeCompleted(context)
            ? ValueTable.list(context.state(), mount, prefix.text(), cursor, limit, takesSlot)
            : ValueTable.listTree(context.state(), mount, prefix.text(), cursor, limit, takesSlot);
    ClockReading time = context.time();
    List<Entry> entries = new ArrayList<>();
    for (ValueTable.Listed value : scanned.items()) {
      if (matches.test(value.name())) {
        Optional<ValueVersion> current = time.evaluate(now -> value.history().asOf(now).current());
        current.ifPresent(version -> entries.add(new Entry(value.name(), version)));
      }
    }
    return new Listing(entries, scanned.next(value -> value.name().value()));
  }

  /**
   * Lists the direct children of a directory. Subdirectories have a trailing slash. As in Vault,
   * the result is neither filtered nor paginated, so a large directory is refused.
   */
  public Operation<List<String>> children(Mount mount, String name) {
    return readDirectory(mount, name, (directory, context) -> children(directory, context.state()));
  }

  private static List<String> children(ValuePrefix directory, State state) {
    List<String> children = new ArrayList<>();
    int bytes = 0;
    Iterator<String> all =
        ValueTable.children(state, directory.mount().id(), directory.text()).iterator();
    while (all.hasNext()) {
      String child = all.next();
      children.add(child);
      bytes += Utf8.encodedLength(child);
      if (children.size() > MAX_CHILDREN || bytes > MAX_CHILDREN_KIB << 10) {
        throw ApiError.DIRECTORY_TOO_LARGE.fault(
            "Directory '%s' has more than %s entries, or more than %s KiB of names.",
            directory, MAX_CHILDREN, MAX_CHILDREN_KIB);
      }
    }
    if (children.isEmpty()) {
      throw KvError.VALUE_UNKNOWN.fault("Directory '%s' is empty.", directory);
    }
    return children;
  }

  /**
   * Like {@link #children}, but also tells which values are deleted. It does so only for those
   * whose data or metadata the caller may read, since either would reveal that anyway.
   */
  public Operation<Directory> childrenWithDeletions(Mount mount, String name) {
    return readDirectory(
        mount,
        name,
        (directory, context) -> {
          List<String> children = children(directory, context.state());
          List<String> deleted =
              children.stream()
                  .filter(child -> !child.endsWith("/"))
                  .filter(
                      child ->
                          isVisiblyDeleted(ValuePath.of(mount, directory.text() + child), context))
                  .toList();
          return new Directory(children, deleted);
        });
  }

  private static boolean isVisiblyDeleted(ValuePath path, Context.Read context) {
    boolean mayKnow =
        context.permits(path.permission(Section.DATA, Capability.READ))
            || context.permits(path.permission(Section.METADATA, Capability.READ));
    return mayKnow && history(path.name(), context).flatMap(ValueHistory::current).isEmpty();
  }

  private static <T> Operation<T> readDirectory(
      Mount mount, String name, BiFunction<ValuePrefix, Context.Read, T> reader) {
    ValuePrefix directory = new ValuePrefix(mount, name.isEmpty() ? "" : name + "/");
    return Operation.read(
            "value.list",
            directory.permission(),
            context -> context.blocking(() -> reader.apply(directory, context)))
        .withResources(directory.toString());
  }

  /**
   * Follows the changes of the values whose names start with the prefix.
   *
   * @param after the revision after which the feed starts; empty for the current one
   */
  public Operation<ChangeFeed> watch(ValuePrefix prefix, Optional<Long> after) {
    return Operation.stream(
            "value.watch",
            prefix.permission(),
            context -> {
              long newest = context.state().revision();
              long start = after.orElse(newest);
              checkArgument(start >= 0, "The revision must not be negative.");
              checkArgument(
                  start <= newest,
                  "Revision %s is in the future. The newest is %s.",
                  start,
                  newest);
              if (start < prefix.mount().id()) {
                // The client may have seen the values of an earlier mount, which vanished without
                // events.
                throw KvError.CHANGES_FORGOTTEN.fault(
                    "%s was mounted at revision %s.", prefix.mount().path(), prefix.mount().id());
              }
              return completedFuture(new ChangeFeed(context, changes, prefix, start));
            })
        .withResources(prefix.toString());
  }

  static Fault notFound(ValuePath path, long number) {
    return number == LATEST
        ? KvError.VALUE_UNKNOWN.fault("%s does not exist.", path)
        : KvError.VERSION_UNKNOWN.fault("%s has no version %s.", path, number);
  }
}
