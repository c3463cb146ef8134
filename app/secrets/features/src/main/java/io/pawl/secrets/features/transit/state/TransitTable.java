// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import io.pawl.domain.key.EnvelopeCounts;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.registry.WriterTable;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.TableEdits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Transit keys and their versions, encoded by {@link TransitCodec}.
 *
 * <pre>
 * "!transit-key|" name                        the key
 * "!transit-version|" name | 00 | number u64  the version
 * "!transit-id|" dek_id u32                   revision u64 of the version with this id
 *                                             | slot u16 of each writer that has registered
 * "!transit-bytes|" mount u64                 u64, the size of the mount's keys and versions
 * "!transit-count|" dek_id u32                u64, the number of versions under a storage key
 * "!transit-restored"                         u64, the revision up to which versions only decrypt
 * name                                        mount u64 | name
 * </pre>
 */
public final class TransitTable {
  /** About 50,000 versions, or 30,000 keys with one version each. */
  static final long MAX_BYTES_PER_MOUNT = 8L << 20;

  static final Bytes NAMESPACE = Bytes.utf8("!transit-");
  static final Bytes KEYS = Bytes.utf8("!transit-key|");
  static final Bytes VERSIONS = Bytes.utf8("!transit-version|");
  private static final Bytes IDS = Bytes.utf8("!transit-id|");
  private static final Bytes SIZES = Bytes.utf8("!transit-bytes|");
  static final EnvelopeCounts COUNTS = new EnvelopeCounts(Bytes.utf8("!transit-count|"));
  private static final Bytes RESTORED = Bytes.utf8("!transit-restored");

  private TransitTable() {}

  static List<TableSpec> tables() {
    return List.of(
        TableSpec.of(KEYS, TransitCodec::readKey),
        TableSpec.of(VERSIONS, TransitCodec::readVersion),
        TableSpec.index(IDS),
        TableSpec.ofNumbers(SIZES),
        COUNTS.table(),
        TableSpec.ofNumbers(RESTORED));
  }

  public static Optional<TransitKey> key(State state, TransitName name) {
    return state.get(KEYS.concat(name.toBytes()), TransitCodec::readKey);
  }

  public static Optional<TransitVersion> version(State state, TransitName name, long number) {
    return state.get(versionKey(name, number), TransitCodec::readVersion);
  }

  /** Lists the names of a mount's keys. Scans the store. */
  public static Stream<String> names(State state, long mount) {
    return state.names(KEYS.concat(Rows.u64(mount)));
  }

  /** Lists the keys of all mounts, by mount and then by name. */
  public static Stream<TransitKey> allKeys(State state) {
    return state.all(KEYS, (key, row) -> Rows.parse(row, TransitCodec::readKey));
  }

  /** Lists the versions of all keys, by key and then by number. */
  public static Stream<TransitVersion> allVersions(State state) {
    return state.all(VERSIONS, (key, row) -> Rows.parse(row, TransitCodec::readVersion));
  }

  /** Whether a version has this id. */
  static boolean hasId(State state, DekId id) {
    return state.get(withId(IDS, id)).isPresent();
  }

  /**
   * Whether writers may register under this id. A version from a backup only decrypts, because the
   * backup may lack its latest epochs.
   */
  static boolean acceptsWriters(State state, DekId id) {
    return state
        .get(withId(IDS, id))
        .filter(row -> Rows.number(row.prefix(Long.BYTES)) > state.counter(RESTORED))
        .isPresent();
  }

  /** Whether a version may encrypt, which one from a backup may not. */
  public static boolean encrypts(State state, TransitVersion version) {
    return version.revision() > state.counter(RESTORED) && idRowOf(state, version).isPresent();
  }

  /**
   * The row of a version's id, unless another version owns it. Ids are random, so a version that is
   * merged from a backup can have that of a live one.
   */
  private static Optional<Bytes> idRowOf(State state, TransitVersion version) {
    return state
        .get(withId(IDS, version.id()))
        .filter(row -> Rows.number(row.prefix(Long.BYTES)) == version.revision());
  }

  /** The id of the key's latest version, if that only decrypts. The key then needs a new one. */
  public static Optional<DekId> latestIfRestored(State state, TransitKey key) {
    return version(state, key.name(), key.latestVersion())
        .filter(latest -> !encrypts(state, latest))
        .map(TransitVersion::id);
  }

  static void markRestored(CommandTransaction tx) {
    tx.put(RESTORED, Rows.u64(tx.newRevision()));
  }

  /** Indexes a version's new writer, so that its row can be removed without a scan. */
  static void addWriter(CommandTransaction tx, WriterKey writer) {
    Bytes key = withId(IDS, writer.dek());
    tx.get(key)
        .ifPresent(
            row -> tx.put(key, new ByteWriter().bytes(row).u16(writer.slot().value()).toBytes()));
  }

  static long bytesOf(State state, long mount) {
    return state.counter(sizeKey(mount));
  }

  static void put(CommandTransaction tx, TransitKey key) {
    TransitName name = key.name();
    TableEdits.putCounted(
        tx, KEYS.concat(name.toBytes()), TransitCodec.encode(key), sizeKey(name.mount()));
  }

  static void add(CommandTransaction tx, TransitVersion version) {
    if (!hasId(tx, version.id())) {
      tx.put(withId(IDS, version.id()), Rows.u64(version.revision()));
    }
    write(tx, version);
  }

  static void replace(CommandTransaction tx, TransitVersion before, TransitVersion after) {
    COUNTS.add(tx, before.material().storageKey(), -1);
    write(tx, after);
  }

  private static void write(CommandTransaction tx, TransitVersion version) {
    TransitName name = version.name();
    TableEdits.putCounted(
        tx,
        versionKey(name, version.number()),
        TransitCodec.encode(version),
        sizeKey(name.mount()));
    COUNTS.add(tx, version.material().storageKey(), 1);
  }

  /** Removes a key with all its versions. */
  static void remove(CommandTransaction tx, TransitKey key) {
    removeVersionsBelow(tx, key, key.latestVersion() + 1);
    removeWithoutVersions(tx, key.name());
  }

  static void removeWithoutVersions(CommandTransaction tx, TransitName name) {
    TableEdits.removeCounted(tx, KEYS.concat(name.toBytes()), sizeKey(name.mount()));
  }

  static void removeVersionsBelow(CommandTransaction tx, TransitKey key, long end) {
    for (long number = key.oldestVersion(); number < end; number++) {
      version(tx, key.name(), number).ifPresent(it -> remove(tx, it));
    }
  }

  /** Removes a version and its writers: no nonce can repeat under a key that no longer exists. */
  private static void remove(CommandTransaction tx, TransitVersion version) {
    idRowOf(tx, version).ifPresent(row -> removeId(tx, version.id(), row.suffix(Long.BYTES)));
    TableEdits.removeCounted(
        tx, versionKey(version.name(), version.number()), sizeKey(version.name().mount()));
    COUNTS.add(tx, version.material().storageKey(), -1);
  }

  private static void removeId(CommandTransaction tx, DekId id, Bytes slots) {
    // Only a restored version can have the id of a key in the ring, whose writers must stay.
    if (acceptsWriters(tx, id) || KeyTable.get(tx, id).isEmpty()) {
      WriterTable.remove(
          tx, id, Rows.parse(slots, in -> in.listToEnd(each -> new NodeSlot(each.u16("slot")))));
    }
    tx.remove(withId(IDS, id));
  }

  static void purgeVersion(CommandTransaction tx, Bytes rowKey) {
    tx.get(rowKey, TransitCodec::readVersion).ifPresent(version -> remove(tx, version));
  }

  static void purgeKey(CommandTransaction tx, Bytes rowKey) {
    tx.get(rowKey, TransitCodec::readKey).ifPresent(key -> remove(tx, key));
  }

  private static Bytes versionKey(TransitName name, long number) {
    return new ByteWriter().bytes(VERSIONS).bytes(name.toBytes()).u8(0).u64(number).toBytes();
  }

  private static Bytes sizeKey(long mount) {
    return SIZES.concat(Rows.u64(mount));
  }

  private static Bytes withId(Bytes table, DekId id) {
    return new ByteWriter().bytes(table).u32(id.value()).toBytes();
  }
}
