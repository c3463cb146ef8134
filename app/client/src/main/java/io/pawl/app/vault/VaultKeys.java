// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.Kek;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** The keys of a vault for one purpose. Unwraps a key when it is needed. Thread-safe. */
final class VaultKeys implements AutoCloseable {
  private final Supplier<WrappedKeys> cluster;
  private final Kek kek;
  private final Purpose purpose;
  private final Optional<Path> file;
  private final Keystore keystore;
  private WrappedKeys wrapped;

  /**
   * Takes the keys from the file, or else from the cluster.
   *
   * @param file keeps the newest keys
   */
  VaultKeys(Supplier<WrappedKeys> cluster, Kek kek, Purpose purpose, Optional<Path> file) {
    this.cluster = cluster;
    this.kek = kek;
    this.purpose = purpose;
    this.file = file;
    Optional<WrappedKeys> kept = file.flatMap(WrappedKeys::read);
    this.wrapped = kept.orElseGet(cluster);
    this.keystore = new Keystore(wrapped.cluster());
    if (kept.isEmpty()) {
      file.ifPresent(wrapped::write);
    }
  }

  Keystore keystore() {
    return keystore;
  }

  /** The key that seals new values now. */
  synchronized DekId active() {
    fetch();
    DekId active = wrapped.ring().active(purpose).id();
    load(active);
    return active;
  }

  /**
   * Makes sure that a key is in the keystore.
   *
   * @throws Fault {@code KEY_UNKNOWN}: the cluster does not have it, or for another purpose
   */
  void load(DekId id) {
    if (!keystore.contains(id)) {
      unwrap(id);
    }
  }

  private synchronized void unwrap(DekId id) {
    if (!tryToUnwrap(id)) {
      // The key is new, or the KEK was replaced.
      fetch();
      if (!tryToUnwrap(id)) {
        throw new Fault(
            find(id).isPresent() ? Sentinel.KEK_MISMATCH : Sentinel.KEY_UNKNOWN,
            "It is key %s.".formatted(id));
      }
    }
  }

  private Optional<RingKey> find(DekId id) {
    return wrapped.ring().find(id).filter(key -> key.purpose() == purpose);
  }

  private boolean tryToUnwrap(DekId id) {
    Optional<RingKey> key = find(id);
    if (key.isEmpty()) {
      return false;
    }
    KeyBinding binding = new KeyBinding(key.get().origin().orElse(keystore.cluster()), id, purpose);
    Optional<SecretBytes> dek = kek.unwrap(binding, key.get().wrapped());
    dek.ifPresent(
        secret -> {
          try (secret) {
            keystore.add(binding, secret);
          }
        });
    return dek.isPresent();
  }

  private void fetch() {
    WrappedKeys newest = cluster.get();
    if (!newest.cluster().equals(wrapped.cluster())) {
      if (newest.continues(wrapped.cluster())) {
        file.ifPresent(newest::write);
        throw new Fault(
            Sentinel.STATE_MISMATCH,
            "The cluster was founded anew from a backup. Restart this program.");
      }
      throw new Fault(
          Sentinel.STATE_MISMATCH,
          "%s is of cluster %s, and this is %s."
              .formatted(
                  file.map(Path::toString).orElse("The vault"),
                  wrapped.cluster(),
                  newest.cluster()));
    }
    if (!newest.equals(wrapped)) {
      wrapped = newest;
      file.ifPresent(newest::write);
    }
  }

  /** Zeroes the keys in memory. */
  @Override
  public void close() {
    keystore.close();
  }
}
