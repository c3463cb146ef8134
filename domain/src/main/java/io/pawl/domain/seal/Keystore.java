// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.ImmutableSet;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.Bytes;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/// Holds a cluster's unwrapped keys, in memory only. Thread-safe, and lookups take no lock.
public final class Keystore implements AutoCloseable {
  private final ClusterId cluster;
  private final Map<DekId, Dek> keys = new ConcurrentSkipListMap<>();
  private volatile boolean closed;

  /// An unwrapped key and its binding.
  static final class Dek {
    private final KeyBinding binding;
    private final SecretBytes secret;

    /// The cache of [#mac], by label. It is dropped together with the key.
    private final Map<Bytes, HashFunction> macs = new ConcurrentSkipListMap<>();

    Dek(KeyBinding binding, SecretBytes secret) {
      this.binding = binding;
      this.secret = secret;
    }

    KeyBinding binding() {
      return binding;
    }

    SecretBytes secret() {
      return secret;
    }

    /// Returns a copy of the key, which the caller must zero.
    ///
    /// @throws Fault `KEY_UNKNOWN` if the key has been removed since it was looked up
    byte[] toArray() {
      return secret.toArrayUnlessClosed().orElseThrow(() -> notLoaded(binding.id()));
    }

    /// Returns HMAC-SHA-256 under a subkey, which HKDF-Extract derives from this key and a label.
    /// Each use of a MAC has a label of its own, so that a tag is valid for only one of them.
    HashFunction deriveMac(Bytes label) {
      byte[] key = toArray();
      byte[] subkey = Hkdf.extract(key, label);
      try {
        return Hashing.hmacSha256(subkey);
      } finally {
        Arrays.fill(key, (byte) 0);
        Arrays.fill(subkey, (byte) 0);
      }
    }

    /// Like [#deriveMac], but cached, because deriving the subkey costs more than a short MAC does.
    /// The label must be a constant, or the cache would grow without limit.
    HashFunction mac(Bytes label) {
      return macs.computeIfAbsent(label, this::deriveMac);
    }
  }

  public Keystore(ClusterId cluster) {
    this.cluster = cluster;
  }

  public ClusterId cluster() {
    return cluster;
  }

  public boolean contains(DekId id) {
    return keys.containsKey(id);
  }

  /// Looks up a key.
  ///
  /// @throws Fault `KEY_UNKNOWN` if it has not been added, or `NODE_NOT_READY` if the keystore is
  ///   closed. A repair closes it while calls are in progress, and they are retried
  Dek get(DekId id) {
    if (closed) {
      throw ClusterError.NODE_NOT_READY.fault("This member has stopped.");
    }
    return Optional.ofNullable(keys.get(id)).orElseThrow(() -> notLoaded(id));
  }

  private static Fault notLoaded(DekId id) {
    return CoreError.KEY_UNKNOWN.fault("Key %s is not loaded.", id);
  }

  /// Returns a copy of a key, which the caller must close. Empty if it has not been added.
  public Optional<SecretBytes> copyOf(KeyBinding binding) {
    return Optional.ofNullable(keys.get(binding.id()))
        .filter(key -> key.binding().equals(binding))
        .flatMap(key -> key.secret().copyUnlessClosed());
  }

  /// Adds a copy of the key. Adding the same key again has no effect.
  ///
  /// @throws Fault `KEY_CONFLICT` if another key has this id, or this key is already here under
  ///   another binding
  public synchronized void add(KeyBinding binding, SecretBytes dek) {
    checkState(!closed, "The keystore is closed.");
    for (Dek existing : keys.values()) {
      boolean isSameKey = existing.secret().isSameAs(dek);
      if (isSameKey && existing.binding().equals(binding)) {
        return;
      }
      if (isSameKey || existing.binding().id().equals(binding.id())) {
        throw CoreError.KEY_CONFLICT.fault(
            "Key %s conflicts with key %s.", binding.id(), existing.binding().id());
      }
    }
    keys.put(binding.id(), new Dek(binding, dek.copy()));
  }

  public Set<DekId> ids() {
    return ImmutableSet.copyOf(keys.keySet());
  }

  /// Zeroes and forgets a key, if it has been added.
  public synchronized void remove(DekId id) {
    Optional.ofNullable(keys.remove(id)).ifPresent(key -> key.secret().close());
  }

  /// Zeroes all keys. Later attempts to encrypt or decrypt fail.
  @Override
  public synchronized void close() {
    closed = true;
    keys.values().forEach(key -> key.secret().close());
  }

  @Override
  public String toString() {
    return "Keystore" + keys.keySet();
  }
}
