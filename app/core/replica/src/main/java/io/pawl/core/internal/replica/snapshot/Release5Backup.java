// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import com.google.common.collect.Lists;
import io.pawl.core.internal.replica.snapshot.Release5Ring.BoundKey;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Reads a backup of Pawl 5.1, and converts its rows to the current formats. Only this class,
/// [Release5File] and [Release5Ring] know the formats of that release.
///
/// Inside the encrypted file, Pawl 5.1 encrypted each of the application's values again, in an
/// [Envelope] under one of its storage keys. A backup that was taken during a rotation has values
/// under several keys.
///
/// ```
/// value      "!sealed:" table "|" key: an envelope, whose context is this whole row key
/// ```
final class Release5Backup implements Backup {
  /// The cluster version that a backup must have.
  private static final int CLUSTER_VERSION = 6;

  private static final Bytes VALUE_PREFIX = Bytes.utf8("!sealed:");

  /// The tables whose format has not changed.
  private static final List<Bytes> KEPT_TABLES =
      prefixes(
          "!applied",
          "!encryption|writers|",
          "!retired|",
          "!revision",
          "!rotation-period",
          "!writers|");

  /// The results of old requests, and the number of values under each key.
  private static final List<Bytes> DROPPED_TABLES =
      prefixes("!forgotten", "!result|", "!results-from", "!sealed-total|");

  private final Release5File file;
  private final Kek kek;

  /// No bytes if the backup lacks a ring, which is then reported as a malformed one.
  private final Bytes encodedRing;

  private final long revision;
  private final long valueCount;

  private Release5Backup(Release5File file, Kek kek, FirstPass found) {
    this.file = file;
    this.kek = kek;
    this.encodedRing = found.encodedRing;
    this.revision = found.revision;
    this.valueCount = found.valueCount;
  }

  /// Authenticates the file. Its values are decrypted only when its rows are read.
  ///
  /// @param start the first bytes of the file, which include its header
  static Backup verify(Path path, Bytes start, Kek kek, LongConsumer progress) {
    Release5File file = Release5File.open(path, start, kek);
    FirstPass found = new FirstPass();
    file.forEachRow(found::add, progress);
    found.requireImportable(path);
    return new Release5Backup(file, kek, found);
  }

  /// Collects what must be known about a backup before its rows can be converted.
  private static final class FirstPass {
    Bytes encodedVersion = Bytes.EMPTY;
    Bytes encodedRing = Bytes.EMPTY;
    long revision;
    long valueCount;
    boolean hasUnknownTable;

    void add(Bytes key, Bytes row) {
      if (key.startsWith(VALUE_PREFIX)) {
        valueCount++;
      } else if (key.equals(State.REVISION)) {
        revision = Rows.parseU64(row);
      } else if (key.equals(State.CLUSTER_VERSION)) {
        encodedVersion = row;
      } else if (key.equals(KeyRingCodec.KEY)) {
        encodedRing = row;
      } else if (!isIn(KEPT_TABLES, key) && !isIn(DROPPED_TABLES, key)) {
        hasUnknownTable = true;
      }
    }

    void requireImportable(Path path) {
      if (hasUnknownTable) {
        throw CoreError.TABLE_UNKNOWN.fault(
            "%s has tables that this release does not support.", path);
      }
      if (!encodedVersion.equals(new ByteWriter().u16(CLUSTER_VERSION).toBytes())) {
        throw CoreError.CLUSTER_TOO_OLD.fault("%s is too old even for Pawl 5.1.", path);
      }
    }
  }

  @Override
  public ClusterId cluster() {
    return file.cluster();
  }

  /// The current format cannot record the [origins][Release5Ring] of the keys. Losing them is
  /// harmless, because a restore retires all of these keys.
  @Override
  public KeyRing ring() {
    Release5Ring stored = storedRing();
    return new KeyRing(
        stored.activeStorage(),
        stored.activeRaft(),
        Lists.transform(stored.keys(), BoundKey::key),
        stored.kekHistory().orElseGet(this::historyOfOldestNeededKek));
  }

  private KekHistory historyOfOldestNeededKek() {
    return KekHistory.startingWith(KekId.parse(neededKeks(kek).getLast().id()));
  }

  /// A ring without a history does not name its KEK, so each configured KEK is tried.
  @Override
  public List<Kek> neededKeks(Kek configured) {
    Release5Ring stored = storedRing();
    return stored.kekHistory().isPresent()
        ? Backup.super.neededKeks(configured)
        : configured.all().stream().filter(stored::hasKeyWrappedBy).toList();
  }

  private Release5Ring storedRing() {
    return Rows.parse(encodedRing, in -> Release5Ring.read(in, cluster()));
  }

  /// {@inheritDoc}
  ///
  /// Pawl 5.1 did not record which revision wrote a row, so every row gets the backup's revision.
  ///
  /// @throws Fault `SNAPSHOT_MALFORMED` if a value does not decrypt
  @Override
  public void forEachRow(BiConsumer<Bytes, Bytes> visitor, LongConsumer progress) {
    visitor.accept(State.CLUSTER_VERSION, ClusterVersion.V7.writeTo(new ByteWriter()).toBytes());
    visitor.accept(KeyRingCodec.KEY, KeyRingCodec.encode(ring()));
    if (valueCount > 0) {
      visitor.accept(ApplicationRows.COUNT, Rows.u64(valueCount));
    }
    try (Keystore keys = new Keystore(cluster())) {
      unwrapStorageKeys(keys);
      Opener opener = new Opener(keys);
      file.forEachRow(
          (key, row) -> {
            if (key.startsWith(VALUE_PREFIX)) {
              visitor.accept(
                  convertKey(key),
                  ApplicationRows.encode(revision, decryptValue(opener, key, row)));
            } else if (isIn(KEPT_TABLES, key)) {
              visitor.accept(key, row);
            }
          },
          progress);
    }
  }

  private void unwrapStorageKeys(Keystore keys) {
    for (BoundKey bound : storedRing().keys()) {
      if (bound.key().purpose() == Purpose.STORAGE) {
        try (SecretBytes key = file.unwrap(bound.binding(), bound.key().wrapped())) {
          keys.add(bound.binding(), key);
        }
      }
    }
  }

  private static Bytes convertKey(Bytes key) {
    return ApplicationRows.PREFIX.concat(key.suffix(VALUE_PREFIX.length()));
  }

  private Bytes decryptValue(Opener opener, Bytes key, Bytes envelope) {
    try {
      return Bytes.wrap(opener.open(envelope, key.toArray()));
    } catch (Fault damaged) {
      String table = ApplicationRows.tableOf(convertKey(key));
      throw Faults.withRemedy(
          LogError.SNAPSHOT_MALFORMED.fault(
              damaged, "A value of table %s in %s does not decrypt.", table, file.path()),
          "Overwrite or remove that row with Pawl 5.1, and take a new backup.");
    }
  }

  private static List<Bytes> prefixes(String... tables) {
    return Stream.of(tables).map(Bytes::utf8).toList();
  }

  private static boolean isIn(List<Bytes> tables, Bytes key) {
    return tables.stream().anyMatch(key::startsWith);
  }
}
