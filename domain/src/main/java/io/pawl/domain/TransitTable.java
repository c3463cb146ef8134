// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.key.DekId;
import io.pawl.domain.transit.TransitKey;
import io.pawl.domain.transit.TransitName;
import io.pawl.domain.transit.TransitVersion;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.NodeSlot;
import io.pawl.domain.writer.WriterKey;
import java.util.Optional;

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
 * "!transit-restored"                         u64, the revision of the last restore
 * name                                        mount u64 | name
 * </pre>
 */
public final class TransitTable {
  /** About 50,000 versions, or 30,000 keys with one version each. */
  static final long MAX_BYTES_PER_MOUNT = 8L << 20;

  static final Bytes KEYS = Bytes.utf8("!transit-key|");
  static final Bytes VERSIONS = Bytes.utf8("!transit-version|");
  private static final Bytes IDS = Bytes.utf8("!transit-id|");
  private static final Bytes SIZES = Bytes.utf8("!transit-bytes|");
  private static final Bytes COUNTS = Bytes.utf8("!transit-count|");
  private static final Bytes RESTORED = Bytes.utf8("!transit-restored");

  private final Rows rows;

  TransitTable(Rows rows) {
    this.rows = rows;
  }

  public Optional<TransitKey> key(TransitName name) {
    return rows.get(KEYS.concat(name.toBytes()), TransitCodec::readKey);
  }

  public Optional<TransitVersion> version(TransitName name, long number) {
    return rows.get(versionKey(name, number), TransitCodec::readVersion);
  }

  /** Lists the names of a mount's keys that follow {@code after}. */
  public Page<String> names(long mount, String after) {
    Bytes prefix = KEYS.concat(Rows.u64(mount));
    return rows.page(
        prefix,
        Rows.successor(prefix.concat(Bytes.utf8(after))),
        Page.MAX_ITEMS,
        (name, row) -> Rows.string(name));
  }

  /** Lists the keys of all mounts, by mount and then by name. */
  public Page<TransitKey> allKeys(Optional<TransitName> after) {
    Bytes from = after.map(name -> Rows.successor(KEYS.concat(name.toBytes()))).orElse(KEYS);
    return rows.page(
        KEYS, from, Page.MAX_ITEMS, (key, row) -> Rows.parse(row, TransitCodec::readKey));
  }

  /** Lists the versions of all keys, by key and then by number. */
  public Page<TransitVersion> allVersions(Optional<TransitVersion> after) {
    Bytes from =
        after.map(last -> Rows.successor(versionKey(last.name(), last.number()))).orElse(VERSIONS);
    return rows.page(
        VERSIONS, from, Page.MAX_ITEMS, (key, row) -> Rows.parse(row, TransitCodec::readVersion));
  }

  /** The number of versions that are encrypted under a storage key. */
  public long envelopesUnder(DekId storageKey) {
    return rows.counter(withId(COUNTS, storageKey));
  }

  /** Whether a version has this id. */
  public boolean hasId(DekId id) {
    return rows.get(withId(IDS, id)).isPresent();
  }

  /**
   * Whether writers may register under this id. A version from a backup only decrypts, because the
   * backup may lack its latest epochs.
   */
  public boolean acceptsWriters(DekId id) {
    return rows.get(withId(IDS, id))
        .filter(row -> Rows.number(row.prefix(Long.BYTES)) > rows.counter(RESTORED))
        .isPresent();
  }

  /** The id of the key's latest version, if that only decrypts. The key then needs a new one. */
  public Optional<DekId> latestIfRestored(TransitKey key) {
    return version(key.name(), key.latestVersion())
        .map(TransitVersion::id)
        .filter(id -> !acceptsWriters(id));
  }

  void markRestored(long revision) {
    rows.put(RESTORED, Rows.u64(revision));
  }

  /** Indexes a version's new writer, so that its row can be removed without a scan. */
  void addWriter(WriterKey writer) {
    Bytes key = withId(IDS, writer.dek());
    rows.get(key)
        .ifPresent(
            row -> rows.put(key, new ByteWriter().bytes(row).u16(writer.slot().value()).toBytes()));
  }

  long bytesOf(long mount) {
    return rows.counter(sizeKey(mount));
  }

  void put(TransitKey key) {
    TransitName name = key.name();
    rows.putCounted(KEYS.concat(name.toBytes()), TransitCodec.encode(key), sizeKey(name.mount()));
  }

  void add(TransitVersion version) {
    rows.put(withId(IDS, version.id()), Rows.u64(version.revision()));
    write(version);
  }

  void replace(TransitVersion before, TransitVersion after) {
    rows.add(withId(COUNTS, before.material().storageKey()), -1);
    write(after);
  }

  private void write(TransitVersion version) {
    TransitName name = version.name();
    rows.putCounted(
        versionKey(name, version.number()), TransitCodec.encode(version), sizeKey(name.mount()));
    rows.add(withId(COUNTS, version.material().storageKey()), 1);
  }

  /** Removes a key with all its versions. */
  void remove(TransitKey key) {
    removeVersionsBelow(key, key.latestVersion() + 1);
    rows.removeCounted(KEYS.concat(key.name().toBytes()), sizeKey(key.name().mount()));
  }

  void removeVersionsBelow(TransitKey key, long end) {
    for (long number = key.oldestVersion(); number < end; number++) {
      version(key.name(), number).ifPresent(this::remove);
    }
  }

  /** Also removes its writers: no nonce can repeat under a key that no longer exists. */
  private void remove(TransitVersion version) {
    Bytes idKey = withId(IDS, version.id());
    Bytes slots = rows.get(idKey).orElseThrow().suffix(Long.BYTES);
    new WriterTable(rows)
        .remove(
            version.id(),
            Rows.parse(slots, in -> in.listToEnd(each -> new NodeSlot(each.u16("slot")))));
    rows.remove(idKey);
    rows.removeCounted(
        versionKey(version.name(), version.number()), sizeKey(version.name().mount()));
    rows.add(withId(COUNTS, version.material().storageKey()), -1);
  }

  /** Removes a version or a key of a removed mount, by the key of its row. */
  void purge(Bytes key) {
    if (key.startsWith(VERSIONS)) {
      rows.get(key, TransitCodec::readVersion).ifPresent(this::remove);
    } else {
      rows.get(key, TransitCodec::readKey).ifPresent(this::remove);
    }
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
