// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Values and their versions. Metadata and ciphertext are separate rows, so that listing values or
 * adding a version does not read the ciphertext of the others.
 *
 * <pre>
 * "!count|" dek_id u32                      u64, the number of envelopes under the key
 * "!envelope|" name | 00 | revision u64     the envelope that the revision stored
 * "!value|" name                            the value's history, see {@link ValueCodec}
 * name                                      mount u64 | name
 * </pre>
 */
public final class ValueTable {
  static final Bytes HISTORIES = Bytes.utf8("!value|");

  private static final Bytes COUNTS = Bytes.utf8("!count|");
  private static final Bytes ENVELOPES = Bytes.utf8("!envelope|");
  private static final Bytes ZERO = Bytes.ofHex("00");

  private final Rows rows;

  /** A value in a listing. */
  public record Listed(ValueName name, ValueHistory history) {}

  /** An envelope, and the name that it is bound to. */
  public record StoredEnvelope(ValueName name, Bytes envelope) {}

  ValueTable(Rows rows) {
    this.rows = rows;
  }

  public Optional<ValueHistory> history(ValueName name) {
    return rows.get(HISTORIES.concat(name.toBytes()), ValueCodec::readHistory);
  }

  void putHistory(ValueName name, ValueHistory history) {
    rows.put(HISTORIES.concat(name.toBytes()), ValueCodec.encode(history));
  }

  /** Removes a value with all its versions, if it exists. */
  void purge(ValueName name) {
    history(name).ifPresent(history -> removeEnvelopes(name, history.versions()));
    rows.remove(HISTORIES.concat(name.toBytes()));
  }

  /** The value whose history has this key. */
  static ValueName nameOf(Bytes key) {
    return decodeName(key.suffix(HISTORIES.length()));
  }

  /**
   * Lists the values of a mount in name order, including deleted ones.
   *
   * @param after an exclusive lower bound for the names
   * @param isVisible the other values have no effect on the page, not even on where it ends
   */
  public Page<Listed> list(
      long mount, String prefix, String after, int limit, Predicate<ValueName> isVisible) {
    return list(encode(mount, prefix), encode(mount, after), limit, isVisible);
  }

  /**
   * Like {@link #list}, but covers only the value and the directory with this name. It does not
   * scan the other names that start with it, so they do not affect how long it takes.
   */
  public Page<Listed> listTree(
      long mount, String name, String after, int limit, Predicate<ValueName> isVisible) {
    Bytes encoded = encode(mount, name);
    List<Listed> root =
        rows
            .get(HISTORIES.concat(encoded), ValueCodec::readHistory)
            .filter(history -> encoded.compareTo(encode(mount, after)) > 0)
            .map(history -> new Listed(decodeName(encoded), history))
            .filter(value -> isVisible.test(value.name()))
            .stream()
            .toList();
    Page<Listed> below = list(mount, name + "/", after, limit - root.size(), isVisible);
    return new Page<>(
        Stream.concat(root.stream(), below.items().stream()).toList(), below.hasMore());
  }

  /** Lists the values of all mounts, by mount and then by name. */
  public Page<Listed> listAll(Optional<ValueName> after, int limit) {
    return list(
        Bytes.EMPTY, after.map(ValueName::toBytes).orElse(Bytes.EMPTY), limit, name -> true);
  }

  private Page<Listed> list(Bytes prefix, Bytes after, int limit, Predicate<ValueName> isVisible) {
    Bytes first = HISTORIES.concat(prefix);
    return rows.page(
        first,
        Comparators.max(first, Rows.successor(HISTORIES.concat(after))),
        limit,
        key -> isVisible.test(nameOf(key)),
        (suffix, row) ->
            new Listed(
                decodeName(prefix.concat(suffix)), Rows.parse(row, ValueCodec::readHistory)));
  }

  private static Bytes encode(long mount, String prefix) {
    return Rows.u64(mount).concat(Bytes.utf8(prefix));
  }

  /**
   * The direct children of a directory in order: names, and subdirectories with a trailing slash.
   * Deleted values are included. The stream is lazy, and each element costs one seek.
   */
  public Stream<String> children(long mount, String directory) {
    Bytes prefix = HISTORIES.concat(encode(mount, directory));
    return Stream.iterate(
            firstChild(prefix, ""),
            Optional::isPresent,
            child -> firstChild(prefix, skip(child.orElseThrow())))
        .map(Optional::orElseThrow);
  }

  private Optional<String> firstChild(Bytes directory, String from) {
    return rows
        .page(directory, directory.concat(Bytes.utf8(from)), 1, (name, row) -> Rows.string(name))
        .items()
        .stream()
        .findFirst()
        .map(name -> name.contains("/") ? name.substring(0, name.indexOf('/') + 1) : name);
  }

  /** The first possible name after a child. '0' follows '/', so "sub0" follows all of "sub/". */
  private static String skip(String child) {
    return child.endsWith("/") ? child.substring(0, child.length() - 1) + '0' : child + '\0';
  }

  /**
   * The envelope of a version. Empty if a commit has removed it since the history was read, in
   * which case the caller should read the history again.
   */
  public Optional<Bytes> envelope(ValueName name, ValueVersion version) {
    return rows.get(envelopeKey(name, version));
  }

  void putEnvelope(ValueName name, ValueVersion version, Bytes envelope) {
    rows.put(envelopeKey(name, version), envelope);
    addToCount(version.key(), 1);
  }

  void removeEnvelopes(ValueName name, List<ValueVersion> versions) {
    for (ValueVersion version : versions) {
      if (!version.destroyed()) {
        rows.remove(envelopeKey(name, version));
        addToCount(version.key(), -1);
      }
    }
  }

  /** Decodes an envelope row, for tools that read a snapshot row by row. */
  public static StoredEnvelope decodeEnvelopeRow(Bytes key, Bytes row) {
    Bytes withoutRevision = key.prefix(key.length() - Long.BYTES - ZERO.length());
    return new StoredEnvelope(decodeName(withoutRevision.suffix(ENVELOPES.length())), row);
  }

  /** The number of versions, current or not, that are encrypted under each key. */
  public SortedMap<DekId, Long> versionsByKey() {
    return ImmutableSortedMap.copyOf(
        rows.page(
                COUNTS,
                COUNTS,
                KeyRing.MAX_KEYS,
                (key, row) ->
                    Map.entry(Rows.parse(key, in -> new DekId(in.u32("dek_id"))), Rows.number(row)))
            .items());
  }

  long envelopesUnder(DekId key) {
    return rows.counter(countKey(key));
  }

  private void addToCount(DekId key, int delta) {
    rows.add(countKey(key), delta);
  }

  private static Bytes countKey(DekId key) {
    return new ByteWriter().bytes(COUNTS).u32(key.value()).toBytes();
  }

  private static Bytes envelopeKey(ValueName name, ValueVersion version) {
    return new ByteWriter()
        .bytes(ENVELOPES)
        .bytes(name.toBytes())
        .bytes(ZERO)
        .u64(version.revision())
        .toBytes();
  }

  private static ValueName decodeName(Bytes encoded) {
    return Rows.parse(encoded, in -> new ValueName(in.u64("mount"), in.remainingString("name")));
  }
}
