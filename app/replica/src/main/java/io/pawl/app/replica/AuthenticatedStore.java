// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * Adds a MAC to every row on its way to the engine, and checks and removes it on the way back. A
 * row that was forged, edited or moved to another key fails with {@code STORE_CORRUPTED}. A row
 * that was deleted, or replaced with an earlier version of itself, is not detected.
 *
 * <pre>
 * stored row    row | tag 16
 * tag           HMAC-SHA256 of: key_len u32 | key | row
 * </pre>
 */
public final class AuthenticatedStore implements WriterRegistryStore {
  /** The row that holds the wrapped MAC key. It has no tag, and scans skip it. */
  static final Bytes MAC_KEY = Bytes.utf8("!mac-key");

  private static final String ALGORITHM = "HmacSHA256";
  private static final int TAG_LENGTH = 16;

  private final WriterRegistryStore store;

  /** Initializing a MAC takes longer than authenticating a short row. */
  private final ThreadLocal<Mac> macs;

  AuthenticatedStore(WriterRegistryStore store, SecretBytes macKey) {
    this.store = store;
    byte[] material = macKey.toArray(SecretAccess.granted());
    SecretKey key = new SecretKeySpec(material, ALGORITHM);
    Arrays.fill(material, (byte) 0);
    this.macs = ThreadLocal.withInitial(() -> newMac(key));
  }

  private static Mac newMac(SecretKey key) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK provides " + ALGORITHM + ".", e);
    }
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return store.get(key).map(stored -> verify(key, stored));
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    store.scan(
        from, (key, stored) -> key.equals(MAC_KEY) || visitor.test(key, verify(key, stored)));
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    Map<Bytes, Optional<Bytes>> tagged = Maps.newHashMapWithExpectedSize(changes.size());
    changes.forEach((key, change) -> tagged.put(key, change.map(row -> row.concat(tag(key, row)))));
    store.commit(tagged);
  }

  private Bytes verify(Bytes key, Bytes stored) {
    Bytes row = withoutTag(stored);
    if (!MessageDigest.isEqual(tag(key, row).toArray(), stored.suffix(row.length()).toArray())) {
      // The key is left out, because it may be the digest of a credential, or untrusted input.
      throw new Fault(Sentinel.STORE_CORRUPTED, "A row of the store failed authentication.");
    }
    return row;
  }

  /** Strips the tag from a stored row without checking it. */
  static Bytes withoutTag(Bytes stored) {
    return stored.prefix(Math.max(stored.length() - TAG_LENGTH, 0));
  }

  private Bytes tag(Bytes key, Bytes row) {
    Mac mac = macs.get();
    mac.update(Ints.toByteArray(key.length()));
    mac.update(key.toArray());
    return Bytes.wrap(mac.doFinal(row.toArray())).prefix(TAG_LENGTH);
  }

  @Override
  public void sync() {
    store.sync();
  }

  @Override
  public void close() {
    store.close();
  }
}
