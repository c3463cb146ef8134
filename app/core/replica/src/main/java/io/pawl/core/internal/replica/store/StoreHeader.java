// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.hash.Hashing;
import io.pawl.core.internal.replica.snapshot.KeyUnwrapper;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.system.Entropy;
import java.util.Map;
import java.util.Optional;

/// The one unencrypted row of a store, which never changes. It carries the storage key, wrapped as
/// in the key ring that the store began with, so the store and the KEK are enough to read it. The
/// key of the pages is derived from the storage key and the whole header, which authenticates it.
///
/// ```
/// "store"   version u8 = 1 | dek_id u32 | wrapped_len u32 | wrapped | ring_hash 32 | store_id 16
/// ```
///
/// @param ringHash identifies the key ring that the store began with
/// @param id random, so that no two stores have the same key, nor show which pages they share
record StoreHeader(DekId key, WrappedDek wrapped, Bytes ringHash, Bytes id) {
  private static final Bytes NAME = Bytes.utf8("store");
  private static final int VERSION = 1;
  private static final int HASH_BYTES = 32;
  private static final int ID_BYTES = 16;

  /// Returns the header for a new store, whose state has this ring.
  static StoreHeader generate(KeyRing ring, Entropy entropy) {
    RingKey storage = ring.active(Purpose.STORAGE);
    byte[] id = entropy.nextBytes(ID_BYTES).array();
    return new StoreHeader(storage.id(), storage.wrapped(), hashOf(ring), Bytes.wrap(id));
  }

  /// Ignores which former KEKs are released, because releasing one leaves nothing to erase.
  private static Bytes hashOf(KeyRing ring) {
    Bytes keys = KeyRingCodec.encode(ring.withKekHistory(ring.kekHistory().withAllReleased()));
    return Bytes.wrap(Hashing.sha256().hashBytes(keys.toArray()).asBytes());
  }

  boolean beganWith(KeyRing ring) {
    return ringHash.equals(hashOf(ring));
  }

  /// Throws `STORE_CORRUPTED` if the header is missing or malformed.
  static StoreHeader readFrom(OrderedBytes engine) {
    return engine
        .get(NAME)
        .map(row -> Decoded.parse(row, StoreError.STORE_CORRUPTED, StoreHeader::read).orElseThrow())
        .orElseThrow(() -> StoreError.STORE_CORRUPTED.fault("The store has no header."));
  }

  private static StoreHeader read(ByteReader in) {
    int version = in.u8("version");
    in.require(version == VERSION, "The store's header has the unknown version %s.", version);
    return new StoreHeader(
        DekId.read(in),
        new WrappedDek(in.blob("wrapped")),
        in.bytes(HASH_BYTES, "ring_hash"),
        in.bytes(ID_BYTES, "store_id"));
  }

  void writeTo(WriterRegistryStore engine) {
    engine.commit(Map.of(NAME, Optional.of(encode())));
  }

  private Bytes encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).u32(key.value()).blob(wrapped.bytes());
    return out.bytes(ringHash).bytes(id).toBytes();
  }

  /// Throws `KEK_MISMATCH` if the key cannot be unwrapped for this cluster.
  PageCipher cipher(ClusterId cluster, KeyUnwrapper keys) {
    try (SecretBytes secret =
        keys.unwrap(new KeyBinding(cluster, key, Purpose.STORAGE), wrapped)
            .orElseThrow(
                () -> KekError.KEK_MISMATCH.fault("Cannot unwrap key %s of the store.", key))) {
      return new PageCipher(secret, encode());
    }
  }
}
