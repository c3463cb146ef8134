// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import com.google.common.annotations.VisibleForTesting;
import com.google.crypto.tink.DeterministicAead;
import com.google.crypto.tink.subtle.AesSiv;
import io.pawl.domain.seal.Hkdf;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;

/// Authenticated encryption of a file of any length, which needs neither a registered nonce nor
/// randomness.
///
/// A member must be able to write a snapshot when it cannot register: during a restore, or without
/// a quorum. Random nonces would repeat on a machine that was cloned with its memory. This cipher
/// therefore uses Tink's AES-SIV (RFC 5297), whose nonce is a MAC of the associated data and the
/// plaintext, and serves as the tag too. Two chunks share a keystream only if they are identical.
///
/// ```
/// chunk              tag 16 | ciphertext of 65,536 bytes, or of fewer in the last chunk
/// associated data    header | the previous chunk's tag 16, or zeros | is_last u8
/// ```
///
/// The chain of tags keeps a chunk in its place and in its own file, and the flag reveals a file
/// that was cut short. Two files with the same header do show how many leading chunks they share.
final class FileCipher {
  static final int CHUNK_BYTES = 64 << 10;
  static final int TAG_BYTES = 16;

  private static final Bytes KEY_LABEL = Bytes.utf8("pawl.file.v1");
  private static final int SIV_KEY_BYTES = 64;

  private final DeterministicAead aead;
  private final Bytes header;

  @VisibleForTesting
  FileCipher(DeterministicAead aead, Bytes header) {
    this.aead = aead;
    this.header = header;
  }

  /// Derives a cipher from a storage key.
  ///
  /// @param header the unencrypted start of the file, which every chunk authenticates
  static FileCipher of(SecretBytes storageKey, Bytes header) {
    byte[] subkey = Hkdf.derive(storageKey, KEY_LABEL, SIV_KEY_BYTES, SecretAccess.granted());
    try {
      return new FileCipher(new AesSiv(subkey), header);
    } catch (GeneralSecurityException e) {
      throw bug(e);
    }
  }

  /// Returns a stream that encrypts to the given one. Closing it writes the last chunk, which makes
  /// the ciphertext valid even if the caller failed halfway.
  OutputStream encrypt(OutputStream ciphertext) {
    return new Encrypting(ciphertext);
  }

  /// Returns a stream that decrypts the given one. Every byte that it returns is authentic, but the
  /// plaintext is known to be complete only once the end of the stream has been read.
  ///
  /// The stream throws [IOException] if the ciphertext is not authentic, and propagates any
  /// exception of its source.
  InputStream decrypt(InputStream ciphertext) {
    return new Decrypting(ciphertext);
  }

  private byte[] associatedData(byte[] previousTag, boolean isLast) {
    ByteWriter out = new ByteWriter().bytes(header).bytes(Bytes.wrap(previousTag));
    return out.flag(isLast).toBytes().toArray();
  }

  private final class Encrypting extends OutputStream {
    private final OutputStream ciphertext;
    private final ByteBuffer pending = ByteBuffer.allocate(CHUNK_BYTES);
    private byte[] previousTag = new byte[TAG_BYTES];

    Encrypting(OutputStream ciphertext) {
      this.ciphertext = ciphertext;
    }

    @Override
    public void write(int oneByte) throws IOException {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      for (int written = 0; written < length; ) {
        int count = Math.min(length - written, pending.remaining());
        pending.put(bytes, from + written, count);
        written += count;
        if (!pending.hasRemaining()) {
          writeChunk(/* isLast= */ false);
        }
      }
    }

    @Override
    public void close() throws IOException {
      writeChunk(/* isLast= */ true);
      ciphertext.close();
    }

    private void writeChunk(boolean isLast) throws IOException {
      // Every chunk but the last fills the buffer.
      byte[] plaintext =
          isLast ? Arrays.copyOf(pending.array(), pending.position()) : pending.array();
      pending.clear();
      try {
        byte[] chunk =
            aead.encryptDeterministically(plaintext, associatedData(previousTag, isLast));
        previousTag = Arrays.copyOf(chunk, TAG_BYTES);
        ciphertext.write(chunk);
      } catch (GeneralSecurityException e) {
        throw bug(e);
      }
    }
  }

  private final class Decrypting extends InputStream {
    private final InputStream ciphertext;
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private byte[] previousTag = new byte[TAG_BYTES];
    private boolean hasReadLast;

    Decrypting(InputStream ciphertext) {
      this.ciphertext = ciphertext;
    }

    @Override
    public int read() throws IOException {
      return hasMore() ? Byte.toUnsignedInt(unread.get()) : -1;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      if (length > 0 && !hasMore()) {
        return -1;
      }
      int count = Math.min(length, unread.remaining());
      unread.get(bytes, from, count);
      return count;
    }

    private boolean hasMore() throws IOException {
      if (!unread.hasRemaining() && !hasReadLast) {
        readChunk();
      }
      return unread.hasRemaining();
    }

    private void readChunk() throws IOException {
      byte[] buffer = new byte[TAG_BYTES + CHUNK_BYTES];
      int length = ciphertext.readNBytes(buffer, 0, buffer.length);
      // The last chunk is never full. If the plaintext fills its chunks exactly, an empty one
      // follows.
      boolean isLast = length < buffer.length;
      byte[] chunk = isLast ? Arrays.copyOf(buffer, length) : buffer;
      try {
        unread =
            ByteBuffer.wrap(
                aead.decryptDeterministically(chunk, associatedData(previousTag, isLast)));
      } catch (GeneralSecurityException e) {
        throw new IOException("A chunk failed authentication.", e);
      }
      previousTag = Arrays.copyOf(chunk, TAG_BYTES);
      hasReadLast = isLast;
    }
  }

  /// Every JDK provides the algorithms and the parameters are constant, so a failure is a bug.
  static IllegalStateException bug(GeneralSecurityException failure) {
    return new IllegalStateException("Unexpected failure of the file cipher.", failure);
  }
}
