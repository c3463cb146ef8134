// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.keys;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Caches the keys that a KEK has unwrapped, until [#clear] is called. If a key service fails
/// partway through work that needs many keys, the next attempt requests only the remaining keys.
/// Thread-safe.
public final class CachingKek implements Kek {
  private final Kek delegate;

  @GuardedBy("this")
  private final Map<Request, SecretBytes> cache = new HashMap<>();

  private record Request(OpaqueBinding binding, WrappedDek wrapped) {}

  /// Takes ownership of the delegate.
  public CachingKek(Kek delegate) {
    this.delegate = delegate;
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    Request request = new Request(binding, wrapped);
    Optional<SecretBytes> dek = find(request).or(() -> delegate.unwrap(binding, wrapped));
    dek.ifPresent(it -> remember(request, it));
    return dek;
  }

  private synchronized Optional<SecretBytes> find(Request request) {
    return Optional.ofNullable(cache.get(request)).map(SecretBytes::copy);
  }

  private synchronized void remember(Request request, SecretBytes dek) {
    cache.computeIfAbsent(request, _ -> dek.copy());
  }

  public synchronized boolean isEmpty() {
    return cache.isEmpty();
  }

  /// Zeroes and forgets the cached keys.
  public synchronized void clear() {
    cache.values().forEach(SecretBytes::close);
    cache.clear();
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    return delegate.wrap(binding, dek);
  }

  /// Returns the KEKs without the cache, because callers ask which of them can unwrap a key.
  @Override
  public List<Kek> all() {
    return delegate.all();
  }

  @Override
  public String kind() {
    return delegate.kind();
  }

  @Override
  public String id() {
    return delegate.id();
  }

  @Override
  public void close() {
    clear();
    delegate.close();
  }
}
