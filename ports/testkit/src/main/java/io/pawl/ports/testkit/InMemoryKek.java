// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// A fake KEK whose key is one repeated seed byte, so equal seeds yield the same key. All instances
/// share a nonce counter, so nonces are unique within the process.
public class InMemoryKek implements Kek {
  private static final AtomicLong NONCE_COUNTER = new AtomicLong();

  private final SecretBytes kek;

  public InMemoryKek(int seed) {
    this.kek = SecretBytes.filledBy(bytes -> Arrays.fill(bytes, (byte) seed));
  }

  @Override
  public String kind() {
    return "memory";
  }

  /// A test may override this, to break the contract.
  long nextNonce() {
    return NONCE_COUNTER.incrementAndGet();
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    Bytes nonce = new ByteWriter().u32(0).u64(nextNonce()).toBytes();
    return KeyWrap.wrap(kek, binding, dek, nonce);
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    return KeyWrap.unwrap(kek, binding, wrapped);
  }

  @Override
  public String id() {
    return KeyWrap.id(kek);
  }

  @Override
  public void close() {
    kek.close();
  }
}
