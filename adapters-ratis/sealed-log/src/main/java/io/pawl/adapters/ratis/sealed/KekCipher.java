// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static java.util.Objects.requireNonNull;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.EnvelopeCipher;
import io.pawl.ports.Kek;
import io.pawl.ports.support.StreamingCipher;
import io.pawl.ports.support.SystemEntropy;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * A cipher that needs only a KEK. Each instance generates its own data key, and stores it in
 * wrapped form in front of everything that it encrypts:
 *
 * <pre>
 * key_length u16 | wrapped_key | envelope or stream
 * </pre>
 *
 * <p>Encryption never calls the KEK and never waits for it. Decryption calls it for a data key that
 * is not among the {@value #MAX_CACHED_KEYS} most recently used ones.
 *
 * <p>This class is thread-safe, but decrypts one entry at a time. Give each state machine its own.
 */
public final class KekCipher implements EnvelopeCipher, AutoCloseable {
  static final int MAX_CACHED_KEYS = 64;

  /** These keys belong to no Pawl cluster. The label keeps them apart from keys that do. */
  private static final KeyBinding BINDING =
      new KeyBinding("pawl.log.v1", new ClusterId(0, 0), new DekId(1), Purpose.RAFT);

  private final Kek kek;
  private final Keystore ownKey = new Keystore(BINDING.cluster());
  private final Sealer sealer = Sealer.withNewKey(ownKey, BINDING, new SystemEntropy());
  private final byte[] header;

  /** Accessed only while synchronized, so that eviction cannot zero a key that is in use. */
  private final Cache<WrappedDek, Keystore> cachedKeys =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_CACHED_KEYS)
          .<WrappedDek, Keystore>removalListener(
              evicted -> requireNonNull(evicted.getValue()).close())
          .build();

  /**
   * Generates a data key. Close the Ratis server first, then this cipher, and then the KEK.
   *
   * @throws Fault if the KEK cannot wrap the key, or cannot unwrap it again
   */
  public KekCipher(Kek kek) {
    this.kek = kek;
    try (SecretBytes key = ownKey.copyOf(BINDING).orElseThrow()) {
      WrappedDek wrapped = kek.wrap(BINDING, key);
      // A key service may permit wrapping only, and nothing written would then be readable.
      var unused = unwrap(wrapped);
      header =
          new ByteWriter().u16(wrapped.bytes().length()).bytes(wrapped.bytes()).toBytes().toArray();
    }
  }

  @Override
  public int overhead() {
    return header.length + Envelope.OVERHEAD;
  }

  @Override
  public byte[] seal(byte[] plaintext, byte[] context) {
    byte[] envelope = sealer.seal(plaintext, context);
    return ByteBuffer.allocate(header.length + envelope.length).put(header).put(envelope).array();
  }

  @Override
  public synchronized byte[] open(byte[] ciphertext, byte[] context) {
    ByteArrayInputStream in = new ByteArrayInputStream(ciphertext);
    try {
      Keystore key = unwrap(readHeader(in, Sentinel.ENVELOPE_SHORT));
      return new Opener(key).open(in.readAllBytes(), context);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the header, and returns the cipher for the stream that follows it. */
  StreamingCipher startStream(OutputStream out, Bytes context) throws IOException {
    out.write(header);
    return streamingCipher(ownKey, context);
  }

  /** Reads the header, and returns the cipher for the stream that follows it. */
  synchronized StreamingCipher openStream(InputStream in, Bytes context) throws IOException {
    return streamingCipher(unwrap(readHeader(in, Sentinel.SNAPSHOT_MALFORMED)), context);
  }

  private static StreamingCipher streamingCipher(Keystore keystore, Bytes context) {
    try (SecretBytes key = keystore.copyOf(BINDING).orElseThrow()) {
      return new StreamingCipher(key, context);
    }
  }

  private static WrappedDek readHeader(InputStream in, Sentinel malformed) throws IOException {
    try {
      DataInputStream header = new DataInputStream(in);
      byte[] wrapped = new byte[header.readUnsignedShort()];
      header.readFully(wrapped);
      return new WrappedDek(Bytes.wrap(wrapped));
    } catch (EOFException | IllegalArgumentException e) {
      throw new Fault(malformed, "The wrapped data key is truncated or too long.", e);
    }
  }

  private Keystore unwrap(WrappedDek wrapped) {
    Keystore keystore = cachedKeys.getIfPresent(wrapped);
    if (keystore == null) {
      keystore = new Keystore(BINDING.cluster());
      try (SecretBytes key = kek.unwrap(BINDING, wrapped).orElseThrow(KekCipher::mismatch)) {
        keystore.add(BINDING, key);
      }
      cachedKeys.put(wrapped, keystore);
    }
    return keystore;
  }

  private static Fault mismatch() {
    return new Fault(
        Sentinel.KEK_MISMATCH, "The data key was wrapped with another KEK, or is corrupt.");
  }

  /** Zeroes the data keys. */
  @Override
  public synchronized void close() {
    ownKey.close();
    cachedKeys.invalidateAll();
  }
}
