// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.nio.ByteBuffer;

/// A ciphertext, together with the key id, salt and nonce that are needed to decrypt it.
///
/// ```
/// 02 | flag u8 = 0 | key_id u32 | salt 12 | nonce 12 | ciphertext | tag 16
/// ```
///
/// From the salt onward, this is a standard XAES-256-GCM message. The associated data is `02 | flag
/// | key_id | purpose u8 | cluster_id 16 | context`, where the caller supplies the context.
public record Envelope(DekId dek, Salt salt, Nonce nonce, Bytes ciphertext) {
  private static final int VERSION = 2;
  private static final int NO_FLAG = 0;

  /// The length of the version, the flag and the key id.
  private static final int PREFIX_LENGTH = 2 * Byte.BYTES + Integer.BYTES;

  /// The length of the purpose and the cluster id in the associated data.
  private static final int BINDING_LENGTH = Byte.BYTES + 2 * Long.BYTES;

  /// The length of everything before the ciphertext.
  public static final int HEADER_LENGTH = PREFIX_LENGTH + Salt.LENGTH + Nonce.LENGTH;

  /// The number of bytes that an envelope adds to its plaintext.
  public static final int OVERHEAD = HEADER_LENGTH + XaesGcm.TAG_LENGTH;

  /// The length of the envelope for a plaintext of this length.
  public static int lengthOf(int plaintextLength) {
    return Math.addExact(plaintextLength, OVERHEAD);
  }

  /// The part before the salt.
  static byte[] prefix(DekId dek) {
    return ByteBuffer.allocate(PREFIX_LENGTH)
        .put((byte) VERSION)
        .put((byte) NO_FLAG)
        .putInt((int) dek.value())
        .array();
  }

  static byte[] associatedData(KeyBinding key, byte[] context) {
    return ByteBuffer.allocate(PREFIX_LENGTH + BINDING_LENGTH + context.length)
        .put(prefix(key.id()))
        .put((byte) key.purpose().code())
        .putLong(key.cluster().high())
        .putLong(key.cluster().low())
        .put(context)
        .array();
  }

  /// Reads the key id from the header, without authenticating the envelope.
  public static Decoded<DekId> key(Bytes envelope) {
    int length = envelope.length();
    return Decoded.parse(
        envelope.prefix(PREFIX_LENGTH), CoreError.ENVELOPE_MALFORMED, in -> readPrefix(in, length));
  }

  /// Parses an envelope without authenticating it.
  public static Decoded<Envelope> decode(Bytes envelope) {
    return Decoded.parse(envelope, CoreError.ENVELOPE_MALFORMED, Envelope::read);
  }

  private static Envelope read(ByteReader in) {
    DekId key = readPrefix(in, in.remaining());
    return new Envelope(key, Salt.read(in), Nonce.read(in), in.bytes(in.remaining(), "ciphertext"));
  }

  /// Checks the prefix, and returns its key id.
  ///
  /// @param length that of the whole envelope, of which `in` may hold only the prefix
  private static DekId readPrefix(ByteReader in, int length) {
    in.require(length >= OVERHEAD, "Got %s bytes, expected at least %s.", length, OVERHEAD);
    int version = in.u8("version");
    in.require(version == VERSION, "Unknown version %s.", version);
    int flag = in.u8("flag");
    in.require(flag == NO_FLAG, "Unknown flag %s.", flag);
    long id = in.u32("key_id");
    in.require(!DekId.isReserved(id), CoreError.KEY_UNKNOWN, "Key id 0 is reserved.");
    return new DekId(id);
  }

  public Bytes bytes() {
    return Bytes.wrap(prefix(dek)).concat(salt.bytes()).concat(nonce.bytes()).concat(ciphertext);
  }
}
