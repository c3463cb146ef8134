// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.access.Rights;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.value.ChangedValue;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.ByteCursor;
import io.pawl.domain.wire.ByteTape;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.domain.writer.StoredRow;
import io.pawl.domain.writer.StoredRowCodec;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The replicated state: typed tables over an ordered map of bytes.
 *
 * <pre>
 * "!applied"                           term u64 | index u64, of the last log entry | digest u64
 * "!change|" revision u64              the values that this revision changed, see {@link ValueCodec}
 * "!count|" dek_id u32                 u64, the number of texts that are sealed under the key
 * "!encryption|keyring"                the keys, see {@link KeyRingCodec}
 * "!encryption|writers|" …             who may seal, see {@link StoredRowCodec}
 * "!forgotten"                         the key of the last result that was removed
 * "!result|" seen u64 | digest 16      how a request ended, see {@link StoredResult}
 * "!revision"                          u64, the number of requests so far
 * "!rights|" name                      what a name may do, see {@link AccessCodec}
 * "!rules-version"                     u64, the revision that last changed an access rule
 * "!text|" name | 00 | revision u64    a sealed text, under the revision that stored it
 * "!token|" digest 32                  whose token it is, see {@link AccessCodec}
 * "!value|" name                       the versions of a value, see {@link ValueCodec}
 * </pre>
 *
 * <p>Changes are collected here, and later reads of single rows see them. The caller commits {@link
 * #changes} as one atomic step. Not thread-safe; each reader makes its own object.
 */
public final class State implements OrderedBytes {
  /** The first of all keys. Without this row, a store counts as empty. */
  public static final Bytes APPLIED = Bytes.utf8("!applied");

  private static final int DIGEST_AT = 16;
  private static final Bytes CHANGES = Bytes.utf8("!change|");
  private static final Bytes COUNTS = Bytes.utf8("!count|");
  private static final Bytes FORGOTTEN = Bytes.utf8("!forgotten");
  private static final Bytes RESULTS = Bytes.utf8("!result|");
  private static final Bytes REVISION = Bytes.utf8("!revision");
  private static final Bytes RIGHTS = Bytes.utf8("!rights|");
  private static final Bytes RULES_VERSION = Bytes.utf8("!rules-version");
  private static final Bytes TEXTS = Bytes.utf8("!text|");
  private static final Bytes TOKENS = Bytes.utf8("!token|");
  private static final Bytes VALUES = Bytes.utf8("!value|");
  private static final Bytes ZERO = Bytes.ofHex("00");

  private final OrderedBytes committed;
  private final Map<Bytes, Optional<Bytes>> changes = new HashMap<>();

  /** The name of a value, and its versions. */
  public record Listed(ValueName name, ValueHistory history) {}

  /** A sealed text, and the name of its value. */
  public record Text(ValueName name, Bytes envelope) {}

  /** The values that a request has changed. */
  public record Changed(long revision, List<ChangedValue> values) {}

  public State(OrderedBytes committed) {
    this.committed = committed;
  }

  /** Whether a row is usually read only once, so that caching it would just evict others. */
  public static boolean isReadOnce(Bytes key) {
    return key.startsWith(RESULTS);
  }

  /** The rows to write. An empty one is to be removed. */
  public Map<Bytes, Optional<Bytes>> changes() {
    return changes;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Optional<Bytes> changed = changes.get(key);
    return changed == null ? committed.get(key) : changed;
  }

  /** Does not see the changes. */
  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    committed.scan(from, visitor);
  }

  void putAll(State others) {
    changes.putAll(others.changes);
  }

  private void put(Bytes key, Bytes row) {
    changes.put(key, Optional.of(row));
  }

  private void remove(Bytes key) {
    changes.put(key, Optional.empty());
  }

  /** The last entry whose changes the tables contain; (0, 0) if there is none. */
  public LogPosition applied() {
    return get(APPLIED).map(State::readApplied).orElse(new LogPosition(0, 0));
  }

  /** Reads the row that {@link #APPLIED} is the key of. */
  public static LogPosition readApplied(Bytes row) {
    return parse(
        row.prefix(DIGEST_AT), cursor -> new LogPosition(cursor.u64("term"), cursor.u64("index")));
  }

  /** The {@link StateDigest} of all changes so far. */
  public long digest() {
    return number(get(APPLIED).map(row -> row.suffix(DIGEST_AT)));
  }

  /** Ends an entry. No change may follow. */
  public void putApplied(LogPosition at) {
    long digest = StateDigest.after(digest(), at, changes);
    put(APPLIED, new ByteTape().u64(at.term()).u64(at.index()).u64(digest).bytes());
  }

  /** Makes the state of a backup the first one of a new cluster. */
  public void found(Command.Bootstrap keys, ClusterId before) {
    KeyRules.found(this, keys, before);
    putApplied(new LogPosition(1, 1));
  }

  /** The number of requests so far. Repeated ones do not count. */
  public long revision() {
    return number(get(REVISION));
  }

  void putRevision(long revision) {
    put(REVISION, u64(revision));
  }

  /** The keys; empty before the bootstrap. */
  public Optional<KeyRing> keyRing() {
    return get(KeyRingCodec.KEY).map(row -> KeyRingCodec.decode(row).orElseThrow());
  }

  /** A key of the cluster, whether it still seals or not. */
  public Optional<RingKey> key(DekId id) {
    return keyRing().flatMap(ring -> ring.find(id));
  }

  void putKeyRing(KeyRing ring) {
    put(KeyRingCodec.KEY, KeyRingCodec.encode(ring));
  }

  /** The key that seals new values; empty before the cluster has keys. Decodes no other key. */
  public Optional<DekId> activeStorageKey() {
    return get(KeyRingCodec.KEY).map(KeyRingCodec::activeStorage);
  }

  public Optional<WriterRow> writer(WriterKey key) {
    Bytes at = StoredRowCodec.encodeKey(key);
    return get(at).map(row -> StoredRowCodec.decode(at, row).orElseThrow().row());
  }

  void putWriter(WriterKey key, WriterRow row) {
    put(StoredRowCodec.encodeKey(key), StoredRowCodec.encodeValue(row));
  }

  /** All writers under a key, in the order of their slots. */
  public List<StoredRow> writers(DekId dek) {
    Bytes prefix = StoredRowCodec.dekPrefix(dek);
    return rows(prefix, (slot, row) -> StoredRowCodec.decode(prefix.and(slot), row).orElseThrow());
  }

  /** What a name may do. */
  public Rights rights(String name) {
    return get(RIGHTS.and(Bytes.utf8(name)))
        .map(row -> parse(row, AccessCodec::readRights))
        .orElse(Rights.NONE);
  }

  /** All names with rules, in order. */
  public SortedMap<String, Rights> rights() {
    return ImmutableSortedMap.copyOf(
        rows(
            RIGHTS,
            (name, row) ->
                Map.entry(
                    parse(name, cursor -> cursor.lastText("name")),
                    parse(row, AccessCodec::readRights))));
  }

  /** The revision that last changed an access rule. Tokens do not affect it. */
  public long rulesVersion() {
    return number(get(RULES_VERSION));
  }

  void putRights(String name, Rights rights, long revision) {
    put(RULES_VERSION, u64(revision));
    if (rights.equals(Rights.NONE)) {
      remove(RIGHTS.and(Bytes.utf8(name)));
    } else {
      put(RIGHTS.and(Bytes.utf8(name)), AccessCodec.write(new ByteTape(), rights).bytes());
    }
  }

  public Optional<Token> token(Bytes digest) {
    return get(TOKENS.and(digest)).map(row -> token(digest, row));
  }

  public List<Token> tokens() {
    return rows(TOKENS, State::token);
  }

  private static Token token(Bytes digest, Bytes row) {
    return parse(row, cursor -> AccessCodec.readToken(digest, cursor));
  }

  void putToken(Token token) {
    put(TOKENS.and(token.digest()), AccessCodec.write(new ByteTape(), token).bytes());
  }

  void removeToken(Bytes digest) {
    remove(TOKENS.and(digest));
  }

  public Optional<ValueHistory> history(ValueName name) {
    return get(VALUES.and(name.utf8())).map(row -> parse(row, ValueCodec::readHistory));
  }

  void putHistory(ValueName name, ValueHistory history) {
    put(VALUES.and(name.utf8()), ValueCodec.encode(history));
  }

  void removeHistory(ValueName name) {
    remove(VALUES.and(name.utf8()));
  }

  /**
   * Lists values in the order of their names, deleted ones included.
   *
   * @param after lists only later names
   */
  public List<Listed> values(String prefix, String after, int limit) {
    Bytes first = VALUES.and(Bytes.utf8(prefix));
    // The next key after that of the last name.
    Bytes next = VALUES.and(Bytes.utf8(after)).and(ZERO);
    return rows(
        first,
        first.compareTo(next) < 0 ? next : first,
        limit,
        (rest, row) ->
            new Listed(name(Bytes.utf8(prefix).and(rest)), parse(row, ValueCodec::readHistory)));
  }

  /**
   * Lists the direct children of a directory in order: names, and subdirectories with a trailing
   * slash. Deleted values are included.
   */
  public List<String> children(String directory) {
    Bytes prefix = VALUES.and(Bytes.utf8(directory));
    List<String> children = new ArrayList<>();
    Bytes from = prefix;
    while (true) {
      List<String> next =
          rows(prefix, from, 1, (rest, row) -> parse(rest, cursor -> cursor.lastText("name")));
      if (next.isEmpty()) {
        return children;
      }
      String name = next.get(0);
      int slash = name.indexOf('/');
      children.add(slash < 0 ? name : name.substring(0, slash + 1));
      // '0' follows '/', so "sub0" is the first possible key after everything in "sub/".
      from = prefix.and(Bytes.utf8(slash < 0 ? name + '\0' : name.substring(0, slash) + '0'));
    }
  }

  /**
   * The envelope of a version. Empty if it was removed after the history was read: then read the
   * history again.
   */
  public Optional<Bytes> text(ValueName name, ValueVersion version) {
    return get(textKey(name, version));
  }

  void putText(ValueName name, ValueVersion version, Bytes envelope) {
    put(textKey(name, version), envelope);
    addToCount(version.key(), 1);
  }

  void removeText(ValueName name, ValueVersion version) {
    remove(textKey(name, version));
    addToCount(version.key(), -1);
  }

  private static Bytes textKey(ValueName name, ValueVersion version) {
    return new ByteTape().run(TEXTS).run(name.utf8()).run(ZERO).u64(version.revision()).bytes();
  }

  /** Reads a row of this table that a scan has found. */
  public static Text textIn(Bytes key, Bytes row) {
    Bytes named = key.prefix(key.length() - Long.BYTES - 1);
    return new Text(name(named.suffix(TEXTS.length())), row);
  }

  private static ValueName name(Bytes utf8) {
    return parse(utf8, cursor -> new ValueName(cursor.lastText("name")));
  }

  private void addToCount(DekId key, int change) {
    Bytes row = new ByteTape().run(COUNTS).u32(key.value()).bytes();
    long count = number(get(row)) + change;
    if (count == 0) {
      remove(row);
    } else {
      put(row, u64(count));
    }
  }

  /** How many texts are sealed under each key, older versions included. */
  public SortedMap<DekId, Long> textsByKey() {
    return ImmutableSortedMap.copyOf(
        rows(
            COUNTS,
            (key, row) ->
                Map.entry(parse(key, cursor -> new DekId(cursor.u32("dek_id"))), number(row))));
  }

  void putChanges(long revision, List<ChangedValue> values) {
    put(CHANGES.and(u64(revision)), ValueCodec.encode(values));
  }

  /** The changes of values after a revision, in order. Older ones may be forgotten. */
  public List<Changed> changesAfter(long revision, int limit) {
    return rows(
        CHANGES,
        CHANGES.and(u64(revision + 1)),
        limit,
        (number, row) -> new Changed(number(number), parse(row, ValueCodec::readChanges)));
  }

  void removeChanges(long from, long to) {
    for (long revision = Math.max(0, from); revision <= to; revision++) {
      remove(CHANGES.and(u64(revision)));
    }
  }

  Optional<StoredResult> result(RequestId id) {
    return get(resultKey(id)).map(row -> StoredResult.decode(row).orElseThrow());
  }

  void putResult(RequestId id, StoredResult result) {
    put(resultKey(id), StoredResult.encode(result));
  }

  /**
   * Removes results that are older than so many requests, oldest first. Counts them up to the last
   * commit, because the search does not see later results, and the next one begins after them.
   */
  void removeResults(long remembered, int limit) {
    long before = number(committed.get(REVISION)) - remembered;
    if (before <= 0) {
      return;
    }
    Bytes end = resultKey(new RequestId(before, 0, 0));
    List<Bytes> removed = new ArrayList<>();
    // An engine may need long to skip rows that were removed. So the search begins after them.
    scan(
        get(FORGOTTEN).orElse(RESULTS),
        (key, row) -> key.compareTo(end) < 0 && removed.size() < limit && removed.add(key));
    removed.forEach(this::remove);
    if (!removed.isEmpty()) {
      put(FORGOTTEN, removed.get(removed.size() - 1));
    }
  }

  private static Bytes resultKey(RequestId id) {
    return id.writeTo(new ByteTape().run(RESULTS)).bytes();
  }

  /** Reads all rows whose keys begin like this. The reader gets the rest of a key, and its row. */
  private <T> List<T> rows(Bytes prefix, BiFunction<Bytes, Bytes, T> reader) {
    return rows(prefix, prefix, Integer.MAX_VALUE, reader);
  }

  /** Reads so many of the rows at most, from a key on. */
  private <T> List<T> rows(
      Bytes prefix, Bytes from, int limit, BiFunction<Bytes, Bytes, T> reader) {
    List<T> found = new ArrayList<>();
    scan(
        from,
        (key, row) ->
            key.startsWith(prefix)
                && found.size() < limit
                && found.add(reader.apply(key.suffix(prefix.length()), row)));
    return found;
  }

  private static long number(Optional<Bytes> found) {
    return found.map(State::number).orElse(0L);
  }

  private static long number(Bytes row) {
    return parse(row, cursor -> cursor.u64("number"));
  }

  /** A malformed row is a fault of the disk. It never counts as no row. */
  private static <T> T parse(Bytes row, Function<ByteCursor, T> parser) {
    return Decoded.parse(row, Sentinel.STORED_VALUE_MALFORMED, parser).orElseThrow();
  }

  private static Bytes u64(long number) {
    return new ByteTape().u64(number).bytes();
  }
}
