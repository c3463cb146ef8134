// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.Optional;

/**
 * Encodes the key ring as a single row, which does not exist before the bootstrap.
 *
 * <pre>
 * key    "!encryption|keyring" 19
 * value  version u8 (1 or 2) | active_storage u32 | active_raft u32 | count u32 (2..4096)
 *          | count keys in id order, each:
 *            id u32 | purpose u8 | recorded u8 = 1 | created_at_ms u64 | revision u64
 *              | has_origin u8 (0 or 1) | [cluster_id 16] | wrapped_len u32 (1..4096) | wrapped
 *          | only in version 2: kek_id u32 | unreleased u8 | count u8 | count former KEKs, each: kek_id u32
 * </pre>
 *
 * A field in brackets is present only if the preceding byte is 1. Version 2 exists from cluster
 * version 6, and ends with the {@link KekHistory}.
 */
public final class KeyRingCodec {
  public static final Bytes KEY = Bytes.utf8("!encryption|keyring");

  private static final int WITHOUT_KEK = 1;
  private static final int WITH_KEK = 2;

  private KeyRingCodec() {}

  public static Bytes encode(KeyRing ring) {
    ByteWriter out =
        new ByteWriter()
            .u8(ring.kek().isPresent() ? WITH_KEK : WITHOUT_KEK)
            .u32(ring.activeStorage().value())
            .u32(ring.activeRaft().value())
            .u32(ring.keys().size());
    ring.keys().forEach(key -> write(out, key));
    ring.kek().ifPresent(history -> write(out, history));
    return out.toBytes();
  }

  private static void write(ByteWriter out, KekHistory history) {
    history.current().writeTo(out).u8(history.unreleased()).u8(history.former().size());
    history.former().forEach(kek -> kek.writeTo(out));
  }

  private static void write(ByteWriter out, RingKey key) {
    out.u32(key.id().value()).u8(key.purpose().code());
    out.flag(true).u64(key.createdAt().unixMillis());
    out.u64(key.revision()).optional(key.origin(), cluster -> cluster.writeTo(out));
    out.blob(key.wrapped().bytes());
  }

  public static Decoded<KeyRing> decode(Bytes value) {
    return Decoded.parse(value, CoreError.STORED_VALUE_MALFORMED, KeyRingCodec::read);
  }

  /** Reads only the id of the active storage key from an encoded ring. */
  public static DekId activeStorage(Bytes value) {
    return Decoded.parse(
            value.prefix(5),
            CoreError.STORED_VALUE_MALFORMED,
            in -> {
              in.bytes(1, "version");
              return new DekId(in.u32("active_storage"));
            })
        .orElseThrow();
  }

  private static KeyRing read(ByteReader in) {
    int version = in.u8("version");
    in.require(version == WITHOUT_KEK || version == WITH_KEK, "Unknown version %02x.", version);

    return new KeyRing(
        new DekId(in.u32("active_storage")),
        new DekId(in.u32("active_raft")),
        in.list(in.u32("count"), KeyRingCodec::readKey),
        version == WITH_KEK ? Optional.of(readHistory(in)) : Optional.empty());
  }

  private static KekHistory readHistory(ByteReader in) {
    KekId current = KekId.read(in);
    int unreleased = in.u8("unreleased");
    return new KekHistory(current, in.list(in.u8("count"), KekId::read), unreleased);
  }

  private static RingKey readKey(ByteReader in) {
    DekId id = new DekId(in.u32("id"));
    Purpose purpose = Purpose.ofCode(in.u8("purpose"));
    in.require(in.flag("recorded"), "The key has no creation time.");
    CreatedAt createdAt = new CreatedAt(in.u64("created_at_ms"));
    long revision = in.u64("revision");
    Optional<ClusterId> origin = in.optional("has_origin", ClusterId::read);
    WrappedDek wrapped = new WrappedDek(in.bytes(in.u32("wrapped_len"), "wrapped"));
    return new RingKey(id, purpose, wrapped, createdAt, revision, origin);
  }
}
