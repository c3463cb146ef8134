// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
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
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// The outer layer of a [Release5Backup]: an unencrypted header, followed by a [RowStream]. Pawl
/// 5.1 encrypted that stream under its raft key, with Tink's AES-GCM-HKDF streaming AEAD. The
/// header carries the wrapped key, and is the stream's associated data.
///
/// ```
/// "PAWLSNP1" | version u8 (2 or 3) | cluster_id 16 | dek_id u32 | wrapped_len u32 | wrapped
///   | only in version 3: kek_id u32
/// ```
final class Release5File {
  private static final int HEADER_WITHOUT_KEK = 2;
  private static final int HEADER_WITH_KEK = 3;
  private static final int SEGMENT_BYTES = 64 << 10;

  private final Path path;
  private final Kek kek;
  private final Header header;
  private final StreamingAead aead;

  private record Header(
      Bytes bytes, ClusterId cluster, DekId key, WrappedDek wrapped, Optional<KekId> kekId) {}

  private Release5File(Path path, Kek kek, Header header) {
    this.path = path;
    this.kek = kek;
    this.header = header;
    this.aead = newAead();
  }

  /// Whether a file that starts with these bytes has the format of Pawl 5.1.
  static boolean startsWithHeader(Bytes start) {
    return Stream.of(HEADER_WITHOUT_KEK, HEADER_WITH_KEK)
        .map(version -> new ByteWriter().bytes(SnapshotHeader.MAGIC).u8(version).toBytes())
        .anyMatch(start::startsWith);
  }

  /// Parses the header and unwraps its key. Nothing is authenticated until the rows are read.
  ///
  /// @param start the first bytes of the file, which include its header
  static Release5File open(Path path, Bytes start, Kek kek) {
    Header header = SnapshotHeader.parse(path.toString(), start, in -> readHeader(in, start));
    return new Release5File(path, kek, header);
  }

  private static Header readHeader(ByteReader in, Bytes start) {
    in.bytes(SnapshotHeader.MAGIC.length(), "magic");
    int version = in.u8("version");
    ClusterId cluster = ClusterId.read(in);
    DekId key = DekId.read(in);
    WrappedDek wrapped = new WrappedDek(in.blob("wrapped"));
    Optional<KekId> kekId =
        version == HEADER_WITH_KEK ? Optional.of(KekId.read(in)) : Optional.empty();
    Bytes bytes = start.prefix(start.length() - in.remaining());
    return new Header(bytes, cluster, key, wrapped, kekId);
  }

  private StreamingAead newAead() {
    KeyBinding binding = new KeyBinding(header.cluster(), header.key(), Purpose.RAFT);
    byte[] material;
    try (SecretBytes key = unwrap(binding, header.wrapped())) {
      material = key.toArray(SecretAccess.granted());
    }
    try {
      return new AesGcmHkdfStreaming(
          material, "HmacSha256", SecretBytes.LENGTH, SEGMENT_BYTES, /* firstSegmentOffset= */ 0);
    } catch (GeneralSecurityException e) {
      throw FileCipher.bug(e);
    } finally {
      Arrays.fill(material, (byte) 0);
    }
  }

  Path path() {
    return path;
  }

  ClusterId cluster() {
    return header.cluster();
  }

  /// Unwraps one of this backup's keys, or throws `KEK_MISMATCH`.
  SecretBytes unwrap(KeyBinding binding, WrappedDek wrapped) {
    return kek.unwrap(binding, wrapped)
        .orElseThrow(() ->
            KekError.KEK_MISMATCH.fault(
                "Cannot unwrap key %s of %s. It needs %s, or its header is corrupt.",
                binding.id(), path, header.kekId().map(id -> "KEK " + id).orElse("another KEK")));
  }

  /// Authenticates the rows, and passes them to the visitor as Pawl 5.1 stored them.
  void forEachRow(BiConsumer<Bytes, Bytes> visitor, LongConsumer progress) {
    new RowStream(path, header.bytes().length(), this::decrypt).read(visitor, progress);
  }

  private InputStream decrypt(InputStream ciphertext) throws IOException {
    try {
      return aead.newDecryptingStream(ciphertext, header.bytes().toArray());
    } catch (GeneralSecurityException e) {
      throw FileCipher.bug(e);
    }
  }
}
