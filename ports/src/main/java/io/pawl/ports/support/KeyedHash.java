// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.hash.PrimitiveSink;
import io.pawl.ports.Entropy;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;

/**
 * Hashes the keys of a cache with SipHash under a random secret, so that clients cannot choose keys
 * that collide. Guava's caches search colliding entries one by one, on every lookup. Thread-safe.
 */
public final class KeyedHash<K> {
  private final HashFunction function;
  private final BiConsumer<K, PrimitiveSink> encoder;

  /** A key whose hash code clients cannot predict. */
  public record Hashed<K>(K key, int hash) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Hashed<?> that && hash == that.hash && key.equals(that.key);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /**
   * @param encoder must write the same bytes for equal keys, and different bytes for all others
   */
  public KeyedHash(Entropy entropy, BiConsumer<K, PrimitiveSink> encoder) {
    ByteBuffer secret = entropy.nextBytes(2 * Long.BYTES);
    this.function = Hashing.sipHash24(secret.getLong(), secret.getLong());
    this.encoder = encoder;
  }

  public Hashed<K> of(K key) {
    Hasher hasher = function.newHasher();
    encoder.accept(key, hasher);
    return new Hashed<>(key, hasher.hash().asInt());
  }
}
