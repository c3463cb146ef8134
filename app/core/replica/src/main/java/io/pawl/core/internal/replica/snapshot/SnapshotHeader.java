// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.ports.support.StreamingCipher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The unencrypted start of a {@link SnapshotFile}. It carries the cluster's active raft key,
 * wrapped as in the snapshot's own key ring, so the file and the KEK are enough to read it. All of
 * it is authenticated, as the associated data of the stream that follows.
 *
 * <pre>
 * "PAWLSNP1" | version u8 (2 or 3) | cluster_id 16 | dek_id u32 | wrapped_len u32 | wrapped
 *   | only in version 3: kek_id u32
 * </pre>
 *
 * @param kek the KEK that has wrapped the key, if the ring names it
 */
record SnapshotHeader(ClusterId cluster, DekId key, WrappedDek wrapped, Optional<KekId> kek) {
  static final Bytes MAGIC = Bytes.utf8("PAWLSNP1");

  private static final int WITHOUT_KEK = 2;
  private static final int WITH_KEK = 3;

  /** More than the length of any header. */
  private static final int READ_AHEAD = 2 * WrappedDek.MAX_LENGTH;

  static SnapshotHeader of(ClusterId cluster, KeyRing ring) {
    RingKey raft = ring.active(Purpose.RAFT);
    return new SnapshotHeader(cluster, raft.id(), raft.wrapped(), ring.currentKek());
  }

  /** Decodes the header at the start of a stream, and may read beyond it. */
  static SnapshotHeader read(Path file, InputStream in) throws IOException {
    return decode(file.toString(), Bytes.wrap(in.readNBytes(READ_AHEAD)));
  }

  /** Decodes the header from the first bytes of the file with this name. */
  public static SnapshotHeader decode(String file, Bytes start) {
    return Decoded.parse(start, LogError.SNAPSHOT_MALFORMED, SnapshotHeader::parse)
        .orElse(
            malformed -> {
              throw new Fault(malformed.sentinel(), file + ": " + malformed.detail());
            });
  }

  private static SnapshotHeader parse(ByteReader in) {
    in.require(
        in.bytes(MAGIC.length(), "magic").equals(MAGIC), "Not a Pawl snapshot (bad magic number).");
    int version = in.u8("version");
    in.require(
        version == WITHOUT_KEK || version == WITH_KEK,
        LogError.SNAPSHOT_VERSION_UNKNOWN,
        "Unsupported format version %s.",
        version);
    SnapshotHeader header =
        new SnapshotHeader(
            ClusterId.read(in),
            new DekId(in.u32("dek_id")),
            new WrappedDek(in.bytes(in.u32("wrapped_len"), "wrapped")),
            version == WITH_KEK ? Optional.of(KekId.read(in)) : Optional.empty());
    in.bytes(in.remaining(), "ciphertext");
    return header;
  }

  public Bytes encode() {
    ByteWriter out = new ByteWriter().bytes(MAGIC).u8(kek.isPresent() ? WITH_KEK : WITHOUT_KEK);
    cluster.writeTo(out).u32(key.value()).blob(wrapped.bytes());
    kek.ifPresent(id -> id.writeTo(out));
    return out.toBytes();
  }

  /** Returns the cipher for the rest of the file. */
  public StreamingCipher cipher(String file, KeyUnwrapper keys) {
    try (SecretBytes secret =
        keys.unwrap(new KeyBinding(cluster, key, Purpose.RAFT), wrapped)
            .orElseThrow(
                () ->
                    KekError.KEK_MISMATCH.fault(
                        "Cannot unwrap key %s of %s. It needs %s, or its header is corrupt.",
                        key, file, kek.map(id -> "KEK " + id).orElse("another KEK")))) {
      return new StreamingCipher(secret, encode());
    }
  }
}
