// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import com.google.common.collect.Lists;
import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Reads a backup of Pawl 5.1, and converts its rows to the current formats. No other class knows
/// the formats of that release.
///
/// Pawl 5.1 encrypted the file under its raft key, with Tink's AES-GCM-HKDF streaming AEAD. Inside
/// that, it encrypted each value again, in an [Envelope] under one of its storage keys. A backup
/// that was taken during a rotation has values under several.
///
/// ```
/// header     "PAWLSNP1" | version u8 (2 or 3) | cluster_id 16 | dek_id u32 | wrapped_len u32 | wrapped
///              | only in version 3: kek_id u32
/// value      "!sealed:" table "|" key: an envelope, whose context is this whole key
/// key ring   version u8 (1 or 2) | active_storage u32 | active_raft u32 | count u32
///              | keys, each: id u32 | purpose u8 | recorded u8 = 1 | created_at_ms u64 | revision u64
///                  | has_origin u8 | [cluster_id 16] | wrapped_len u32 | wrapped
///              | only in version 2: kek_id u32 | unreleased u8 | count u8 | former KEKs, each: kek_id u32
/// ```
///
/// A key has an origin if it came from an earlier restore. It is then bound to that cluster.
final class Release5Backup implements Backup {
  private static final int HEADER_WITHOUT_KEK = 2;
  private static final int HEADER_WITH_KEK = 3;
  private static final int RING_WITH_KEK = 2;
  private static final int CLUSTER_VERSION = 6;
  private static final int SEGMENT_BYTES = 64 << 10;

  private static final Bytes VALUES = Bytes.utf8("!sealed:");

  /// The tables whose format has not changed.
  private static final List<Bytes> KEPT =
      prefixes(
          "!applied",
          "!encryption|writers|",
          "!retired|",
          "!revision",
          "!rotation-period",
          "!writers|");

  /// The results of old requests, and the number of values under each key.
  private static final List<Bytes> DROPPED =
      prefixes("!forgotten", "!result|", "!results-from", "!sealed-total|");

  private final Path file;
  private final Kek kek;
  private final Header header;
  private final StreamingAead aead;

  // What the first pass over the file finds.
  private Optional<Bytes> encodedVersion = Optional.empty();
  private Optional<Bytes> encodedRing = Optional.empty();
  private long revision;
  private long values;
  private boolean hasUnknownTable;

  private record Header(
      Bytes bytes, ClusterId cluster, DekId key, WrappedDek wrapped, Optional<KekId> kek) {}

  /// A key of the ring, and what its wrapped form and its envelopes are bound to.
  private record BoundKey(RingKey key, KeyBinding binding) {}

  /// @param kek empty in a backup from the first seconds at cluster version 6, or if the keys were
  ///   wrapped with two KEKs
  private record StoredRing(
      DekId activeStorage, DekId activeRaft, List<BoundKey> keys, Optional<KekHistory> kek) {}

  private Release5Backup(Path file, Kek kek, Header header) {
    this.file = file;
    this.kek = kek;
    this.header = header;
    this.aead = newAead();
  }

  static boolean startsWithHeader(Bytes start) {
    return Stream.of(HEADER_WITHOUT_KEK, HEADER_WITH_KEK)
        .map(version -> new ByteWriter().bytes(SnapshotHeader.MAGIC).u8(version).toBytes())
        .anyMatch(start::startsWith);
  }

  /// Authenticates the file. Its values are decrypted only when its rows are read.
  ///
  /// @param start the first bytes of the file, which include its header
  static Backup verify(Path file, Bytes start, Kek kek, LongConsumer progress) {
    Header header = SnapshotHeader.parse(file.toString(), start, in -> readHeader(in, start));
    Release5Backup backup = new Release5Backup(file, kek, header);
    backup.forEachStoredRow(backup::survey, progress);
    backup.requireImportable();
    return backup;
  }

  private static Header readHeader(ByteReader in, Bytes start) {
    in.bytes(SnapshotHeader.MAGIC.length(), "magic");
    int version = in.u8("version");
    ClusterId cluster = ClusterId.read(in);
    DekId key = DekId.read(in);
    WrappedDek wrapped = new WrappedDek(in.blob("wrapped"));
    Optional<KekId> kek =
        version == HEADER_WITH_KEK ? Optional.of(KekId.read(in)) : Optional.empty();
    return new Header(start.prefix(start.length() - in.remaining()), cluster, key, wrapped, kek);
  }

  private StreamingAead newAead() {
    KeyBinding binding = new KeyBinding(header.cluster(), header.key(), Purpose.RAFT);
    byte[] material;
    try (SecretBytes key = unwrap(binding, header.wrapped())) {
      material = key.toArray(SecretAccess.granted());
    }
    try {
      return new AesGcmHkdfStreaming(material, "HmacSha256", SecretBytes.LENGTH, SEGMENT_BYTES, 0);
    } catch (GeneralSecurityException e) {
      throw FileCipher.bug(e);
    } finally {
      Arrays.fill(material, (byte) 0);
    }
  }

  private SecretBytes unwrap(KeyBinding binding, WrappedDek wrapped) {
    return kek.unwrap(binding, wrapped)
        .orElseThrow(() ->
            KekError.KEK_MISMATCH.fault(
                "Cannot unwrap key %s of %s. It needs %s, or its header is corrupt.",
                binding.id(), file, header.kek().map(id -> "KEK " + id).orElse("another KEK")));
  }

  private void forEachStoredRow(BiConsumer<Bytes, Bytes> visitor, LongConsumer progress) {
    new RowStream(file, header.bytes().length(), this::decrypt).read(visitor, progress);
  }

  private InputStream decrypt(InputStream ciphertext) throws IOException {
    try {
      return aead.newDecryptingStream(ciphertext, header.bytes().toArray());
    } catch (GeneralSecurityException e) {
      throw FileCipher.bug(e);
    }
  }

  private void survey(Bytes key, Bytes row) {
    if (key.startsWith(VALUES)) {
      values++;
    } else if (key.equals(State.REVISION)) {
      revision = Rows.number(row);
    } else if (key.equals(State.CLUSTER_VERSION)) {
      encodedVersion = Optional.of(row);
    } else if (key.equals(KeyRingCodec.KEY)) {
      encodedRing = Optional.of(row);
    } else if (!isIn(KEPT, key) && !isIn(DROPPED, key)) {
      hasUnknownTable = true;
    }
  }

  private void requireImportable() {
    if (hasUnknownTable) {
      throw CoreError.TABLE_UNKNOWN.fault(
          "%s has tables that this release does not support.", file);
    }
    if (!encodedVersion.equals(Optional.of(new ByteWriter().u16(CLUSTER_VERSION).toBytes()))) {
      throw CoreError.CLUSTER_TOO_OLD.fault("%s is too old even for Pawl 5.1.", file);
    }
  }

  @Override
  public ClusterId cluster() {
    return header.cluster();
  }

  /// The keys of the result have lost their origins. That is harmless, because a restore retires
  /// them.
  @Override
  public KeyRing ring() {
    StoredRing stored = storedRing();
    return new KeyRing(
        stored.activeStorage(),
        stored.activeRaft(),
        Lists.transform(stored.keys(), BoundKey::key),
        stored.kek().orElseGet(this::historyOfOldestNeededKek));
  }

  private KekHistory historyOfOldestNeededKek() {
    return KekHistory.startingWith(KekId.parse(neededKeks(kek).getLast().id()));
  }

  @Override
  public List<Kek> neededKeks(Kek configured) {
    StoredRing stored = storedRing();
    if (stored.kek().isPresent()) {
      return Backup.super.neededKeks(configured);
    }
    return configured.all().stream()
        .filter(one ->
            stored.keys().stream().anyMatch(it -> one.canUnwrap(it.binding(), it.key().wrapped())))
        .toList();
  }

  private StoredRing storedRing() {
    return Rows.parse(encodedRing.orElse(Bytes.EMPTY), this::readRing);
  }

  private StoredRing readRing(ByteReader in) {
    int version = in.u8("version");
    return new StoredRing(
        DekId.read(in),
        DekId.read(in),
        in.list(in.u32("count"), this::readKey),
        version == RING_WITH_KEK ? Optional.of(readHistory(in)) : Optional.empty());
  }

  private BoundKey readKey(ByteReader in) {
    DekId id = DekId.read(in);
    Purpose purpose = Purpose.ofCode(in.u8("purpose"));
    in.require(in.flag("recorded"), "The key has no creation time.");
    CreatedAt createdAt = new CreatedAt(in.u64("created_at_ms"));
    long addedAt = in.u64("revision");
    ClusterId origin = in.optional("has_origin", ClusterId::read).orElse(cluster());
    WrappedDek wrapped = new WrappedDek(in.blob("wrapped"));
    return new BoundKey(
        new RingKey(id, purpose, wrapped, createdAt, addedAt), new KeyBinding(origin, id, purpose));
  }

  private static KekHistory readHistory(ByteReader in) {
    KekId current = KekId.read(in);
    int unreleased = in.u8("unreleased");
    return new KekHistory(current, in.list(in.u8("count"), KekId::read), unreleased);
  }

  /// {@inheritDoc}
  ///
  /// Pawl 5.1 did not record which revision wrote a row, so every row gets that of the backup.
  ///
  /// @throws Fault `SNAPSHOT_MALFORMED` if a value does not decrypt
  @Override
  public void forEachRow(BiConsumer<Bytes, Bytes> visitor, LongConsumer progress) {
    visitor.accept(State.CLUSTER_VERSION, ClusterVersion.V7.writeTo(new ByteWriter()).toBytes());
    visitor.accept(KeyRingCodec.KEY, KeyRingCodec.encode(ring()));
    if (values > 0) {
      visitor.accept(ApplicationRows.COUNT, Rows.u64(values));
    }
    try (Keystore keys = new Keystore(cluster())) {
      unwrapStorageKeys(keys);
      Opener opener = new Opener(keys);
      forEachStoredRow(
          (key, row) -> {
            if (key.startsWith(VALUES)) {
              visitor.accept(
                  convertKey(key), ApplicationRows.encode(revision, open(opener, key, row)));
            } else if (isIn(KEPT, key)) {
              visitor.accept(key, row);
            }
          },
          progress);
    }
  }

  private void unwrapStorageKeys(Keystore keys) {
    for (BoundKey bound : storedRing().keys()) {
      if (bound.key().purpose() == Purpose.STORAGE) {
        try (SecretBytes key = unwrap(bound.binding(), bound.key().wrapped())) {
          keys.add(bound.binding(), key);
        }
      }
    }
  }

  private static Bytes convertKey(Bytes key) {
    return ApplicationRows.PREFIX.concat(key.suffix(VALUES.length()));
  }

  private Bytes open(Opener opener, Bytes key, Bytes envelope) {
    try {
      return Bytes.wrap(opener.open(envelope, key.toArray()));
    } catch (Fault damaged) {
      String table = ApplicationRows.tableOf(convertKey(key));
      throw Faults.withRemedy(
          LogError.SNAPSHOT_MALFORMED.fault(
              damaged, "A value of table %s in %s does not decrypt.", table, file),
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
