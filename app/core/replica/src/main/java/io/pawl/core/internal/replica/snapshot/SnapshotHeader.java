// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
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
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.Function;

/// The unencrypted start of a [SnapshotFile]. It carries the cluster's active storage key, wrapped
/// as in the snapshot's own key ring, so the file and the KEK are enough to read it. All of it is
/// authenticated, as associated data of the chunks that follow.
///
/// ```
/// "PAWLSNP1" | version u8 = 4 | cluster_id 16 | dek_id u32 | wrapped_len u32 | wrapped | kek_id u32
/// ```
///
/// @param kek the KEK that has wrapped the key
record SnapshotHeader(ClusterId cluster, DekId key, WrappedDek wrapped, KekId kek) {
  static final Bytes MAGIC = Bytes.utf8("PAWLSNP1");

  private static final int VERSION = 4;

  /// More than the length of any header.
  private static final int READ_AHEAD = 2 * WrappedDek.MAX_LENGTH;

  static SnapshotHeader of(ClusterId cluster, KeyRing ring) {
    RingKey storage = ring.active(Purpose.STORAGE);
    return new SnapshotHeader(cluster, storage.id(), storage.wrapped(), ring.currentKek());
  }

  /// Returns the first bytes of a file, which include its header.
  static Bytes readStart(Path file) {
    try (InputStream in = SectorReader.open(file)) {
      return Bytes.wrap(in.readNBytes(READ_AHEAD));
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "%s could not be read.", file);
    }
  }

  /// Reads the header of a file, without authenticating it.
  static SnapshotHeader readFrom(Path file) {
    return parse(file.toString(), readStart(file), SnapshotHeader::read);
  }

  /// Runs the parser of a header, and ignores the ciphertext that follows. [Release5File] uses this
  /// with a parser of its own.
  static <T> T parse(String file, Bytes start, Function<ByteReader, T> parser) {
    return Decoded.parse(
            start,
            LogError.SNAPSHOT_MALFORMED,
            in -> {
              T header = parser.apply(in);
              in.bytes(in.remaining(), "ciphertext");
              return header;
            })
        .orElse(malformed -> {
          throw new Fault(malformed.sentinel(), file + ": " + malformed.detail());
        });
  }

  private static SnapshotHeader read(ByteReader in) {
    in.require(
        in.bytes(MAGIC.length(), "magic").equals(MAGIC), "Not a Pawl snapshot (bad magic number).");
    int version = in.u8("version");
    in.require(
        version == VERSION,
        LogError.SNAPSHOT_VERSION_UNKNOWN,
        "Unsupported format version %s.",
        version);
    return new SnapshotHeader(
        ClusterId.read(in), DekId.read(in), new WrappedDek(in.blob("wrapped")), KekId.read(in));
  }

  Bytes encode() {
    ByteWriter out = new ByteWriter().bytes(MAGIC).u8(VERSION);
    cluster.writeTo(out).u32(key.value()).blob(wrapped.bytes());
    return kek.writeTo(out).toBytes();
  }

  /// Returns the cipher for the rest of the file.
  FileCipher cipher(String file, KeyUnwrapper keys) {
    try (SecretBytes secret =
        keys.unwrap(new KeyBinding(cluster, key, Purpose.STORAGE), wrapped)
            .orElseThrow(() ->
                KekError.KEK_MISMATCH.fault(
                    "Cannot unwrap key %s of %s. It needs KEK %s, or its header is corrupt.",
                    key, file, kek))) {
      return FileCipher.of(secret, encode());
    }
  }
}
