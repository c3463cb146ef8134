// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The cluster's keys on this node, unwrapped in memory. The replicated key ring holds them only in
/// their wrapped form. This class unwraps each with the KEK, adds it to the [Keystore], and
/// remembers why that has failed, if it has. Thread-safe.
///
/// A KEK may live in a slow device, so [#refresh] must not run on a thread of the network or the
/// log.
public final class UnwrappedKeys implements AutoCloseable {
  private final Kek kek;
  private final Keystore keystore;

  /// The keys of the last ring that [#refresh] unwrapped completely.
  private volatile List<RingKey> lastRefreshed = List.of();

  private volatile Optional<Fault> problem = Optional.empty();

  public UnwrappedKeys(Kek kek, Keystore keystore) {
    this.kek = kek;
    this.keystore = keystore;
  }

  /// The failure of a request that arrives before the first leader has committed the keys.
  public static Fault noKeysYet() {
    return ClusterError.NODE_NOT_READY.fault("The cluster has no keys yet.");
  }

  /// Returns a state's key ring, or throws [#noKeysYet].
  public static KeyRing ringOf(State state) {
    return KeyRing.storedIn(state).orElseThrow(UnwrappedKeys::noKeysYet);
  }

  public Keystore keystore() {
    return keystore;
  }

  /// Why this node cannot unwrap every key of the cluster. It must not become the leader until the
  /// problem is resolved.
  public Optional<Fault> problem() {
    return problem;
  }

  /// Unwraps the keys that are new or were rewrapped. A failure becomes the [#problem].
  public synchronized void refresh(KeyRing ring) {
    if (ring.keys().equals(lastRefreshed) && problem.isEmpty()) {
      return;
    }
    try {
      Set<RingKey> changed =
          Sets.difference(ImmutableSet.copyOf(ring.keys()), Set.copyOf(lastRefreshed));
      for (RingKey key : changed) {
        try (SecretBytes dek = unwrap(key)) {
          keystore.add(binding(key), dek);
        }
      }
      lastRefreshed = ring.keys();
      problem = Optional.empty();
    } catch (Fault fault) {
      problem = Optional.of(withNeededKek(fault, ring));
    }
  }

  private static Fault withNeededKek(Fault fault, KeyRing ring) {
    return fault.sentinel() == KekError.KEK_MISMATCH
        ? KekError.KEK_MISMATCH.fault("%s It needs KEK %s.", fault.detail(), ring.currentKek())
        : fault;
  }

  /// Unwraps every key of the ring. While there is a [#problem], this throws it at once and leaves
  /// the next try to [#refresh], so that requests do not queue up behind a KEK that does not
  /// respond.
  ///
  /// @throws Fault if the KEK is unavailable, or is not the one that wrapped them
  public void load(KeyRing ring) {
    if (problem.isEmpty()) {
      refresh(ring);
    }
    Fault.throwIfPresent(problem);
  }

  /// Unwraps one key, unless it is in the keystore. A failure becomes the [#problem], until a ring
  /// that contains the key has been unwrapped.
  ///
  /// @throws Fault if the KEK is unavailable, or is not the one that wrapped it
  public void load(RingKey key) {
    if (!keystore.contains(key.id())) {
      try (SecretBytes dek = unwrap(key)) {
        keystore.add(binding(key), dek);
      } catch (Fault fault) {
        problem = Optional.of(fault);
        throw fault;
      }
    }
  }

  /// Like [Kek#unwrap], but does not need the KEK for a key that is already in memory.
  public Optional<SecretBytes> find(KeyBinding binding, WrappedDek wrapped) {
    return keystore.copyOf(binding).or(() -> kek.unwrap(binding, wrapped));
  }

  public Kek kek() {
    return kek;
  }

  public KekChoice kekChoice() {
    return new KekChoice(kek, keystore.cluster());
  }

  SecretBytes unwrap(RingKey key) {
    return kek.unwrap(binding(key), key.wrapped())
        .orElseThrow(() -> KekError.KEK_MISMATCH.fault("Cannot unwrap key %s.", key.id()));
  }

  KeyBinding binding(RingKey key) {
    return KeyBinding.of(key, keystore.cluster());
  }

  /// Zeroes the keys in memory.
  @Override
  public void close() {
    keystore.close();
  }
}
