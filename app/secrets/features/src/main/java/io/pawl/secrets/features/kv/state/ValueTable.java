// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import com.google.common.collect.Comparators;
import io.pawl.domain.key.EnvelopeCounts;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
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

  static final EnvelopeCounts COUNTS = new EnvelopeCounts(Bytes.utf8("!count|"));
  private static final Bytes ENVELOPES = Bytes.utf8("!envelope|");
  private static final Bytes ZERO = Bytes.ofHex("00");

  /** A value in a listing. */
  public record Listed(ValueName name, ValueHistory history) {}

  private ValueTable() {}

  static List<TableSpec> tables() {
    return List.of(
        new TableSpec(HISTORIES, ValueTable::decodeHistory),
        new TableSpec(ENVELOPES, ValueTable::decodeEnvelope),
        COUNTS.table());
  }

  public static Optional<ValueHistory> history(State state, ValueName name) {
    return state.get(HISTORIES.concat(name.toBytes()), ValueCodec::readHistory);
  }

  static void putHistory(CommandTransaction tx, ValueName name, ValueHistory history) {
    tx.put(HISTORIES.concat(name.toBytes()), ValueCodec.encode(history));
  }

  /** Removes a value with all its versions, if it exists. */
  public static void purge(CommandTransaction tx, ValueName name) {
    history(tx, name).ifPresent(history -> removeEnvelopes(tx, name, history.versions()));
    tx.remove(HISTORIES.concat(name.toBytes()));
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
  public static StatePage<Listed> list(
      State state,
      long mount,
      String prefix,
      String after,
      int limit,
      Predicate<ValueName> isVisible) {
    return list(state, encode(mount, prefix), encode(mount, after), limit, isVisible);
  }

  /**
   * Like {@link #list}, but covers only the value and the directory with this name. It does not
   * scan the other names that start with it, so they do not affect how long it takes.
   */
  public static StatePage<Listed> listTree(
      State state,
      long mount,
      String name,
      String after,
      int limit,
      Predicate<ValueName> isVisible) {
    Bytes encoded = encode(mount, name);
    List<Listed> root =
        state
            .get(HISTORIES.concat(encoded), ValueCodec::readHistory)
            .filter(history -> encoded.compareTo(encode(mount, after)) > 0)
            .map(history -> new Listed(decodeName(encoded), history))
            .filter(value -> isVisible.test(value.name()))
            .stream()
            .toList();
    StatePage<Listed> below = list(state, mount, name + "/", after, limit - root.size(), isVisible);
    return new StatePage<>(
        Stream.concat(root.stream(), below.items().stream()).toList(), below.hasMore());
  }

  /** Lists the values of all mounts, by mount and then by name. */
  public static StatePage<Listed> listAll(State state, Optional<ValueName> after, int limit) {
    return list(
        state, Bytes.EMPTY, after.map(ValueName::toBytes).orElse(Bytes.EMPTY), limit, name -> true);
  }

  private static StatePage<Listed> list(
      State state, Bytes prefix, Bytes after, int limit, Predicate<ValueName> isVisible) {
    Bytes first = HISTORIES.concat(prefix);
    return state.page(
        first,
        Comparators.max(first, Rows.successor(HISTORIES.concat(after))),
        limit,
        key -> isVisible.test(nameOf(key)),
        (suffix, row) -> decodeHistory(prefix.concat(suffix), row));
  }

  private static Bytes encode(long mount, String prefix) {
    return Rows.u64(mount).concat(Bytes.utf8(prefix));
  }

  /**
   * The direct children of a directory in order: names, and subdirectories with a trailing slash.
   * Deleted values are included. The stream is lazy, and each element costs one seek.
   */
  public static Stream<String> children(State state, long mount, String directory) {
    Bytes prefix = HISTORIES.concat(encode(mount, directory));
    return Stream.iterate(
            firstChild(state, prefix, ""),
            Optional::isPresent,
            child -> firstChild(state, prefix, skip(child.orElseThrow())))
        .map(Optional::orElseThrow);
  }

  private static Optional<String> firstChild(State state, Bytes directory, String from) {
    return state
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
  public static Optional<Bytes> envelope(State state, ValueName name, ValueVersion version) {
    return state.get(envelopeKey(name, version));
  }

  static void putEnvelope(
      CommandTransaction tx, ValueName name, ValueVersion version, Bytes envelope) {
    tx.put(envelopeKey(name, version), envelope);
    COUNTS.add(tx, version.key(), 1);
  }

  static void removeEnvelopes(CommandTransaction tx, ValueName name, List<ValueVersion> versions) {
    for (ValueVersion version : versions) {
      if (!version.destroyed()) {
        tx.remove(envelopeKey(name, version));
        COUNTS.add(tx, version.key(), -1);
      }
    }
  }

  static Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row) {
    return key.startsWith(ENVELOPES)
        ? Optional.of(decodeEnvelope(key.suffix(ENVELOPES.length()), row))
        : Optional.empty();
  }

  private static BoundEnvelope decodeEnvelope(Bytes suffix, Bytes row) {
    return decodeName(suffix.prefix(suffix.length() - Long.BYTES - ZERO.length())).bind(row);
  }

  private static Listed decodeHistory(Bytes name, Bytes row) {
    return new Listed(decodeName(name), Rows.parse(row, ValueCodec::readHistory));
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
