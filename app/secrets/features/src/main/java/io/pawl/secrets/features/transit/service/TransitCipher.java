// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.service;

import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.system.Entropy;
import io.pawl.secrets.features.transit.state.KeyMaterial;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.features.transit.state.TransitVersion;
import io.pawl.secrets.server.metrics.Metrics;
import io.pawl.secrets.server.metrics.Metrics.CiphertextSource;
import io.pawl.secrets.server.pipeline.Context;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/**
 * Generates and decrypts the material of transit keys. Decrypted material is not cached, so it
 * leaves memory with the request that used it. Thread-safe.
 */
public record TransitCipher(StorageCipher storage, Entropy entropy, Metrics metrics) {

  /** Generates the material for a new version of a key. */
  CompletableFuture<KeyMaterial> generate(TransitName name, Context context) {
    return storage
        .sealer(context)
        .thenApply(sealer -> generate(name, sealer, context.state(), context.now()));
  }

  /**
   * Generates the material for a new version of a key.
   *
   * @param sealer under the active storage key
   */
  public KeyMaterial generate(TransitName name, Sealer sealer, State state, long now) {
    DekId id = KeyGenerator.unusedId(state, entropy);
    byte[] secret = entropy.nextBytes(SecretBytes.LENGTH).array();
    try {
      return new KeyMaterial(
          id, now, Bytes.wrap(sealer.seal(secret, KeyMaterial.context(name, id))));
    } finally {
      Arrays.fill(secret, (byte) 0);
    }
  }

  /** A version with its decrypted material, in a keystore that holds nothing else. */
  record Unlocked(TransitVersion version, Keystore keystore) {}

  /** Decrypts the material of a version. The caller must close the keystore. */
  CompletableFuture<Unlocked> unlock(TransitVersion version, Context context) {
    return storage
        .load(version.material().storageKey(), context)
        .thenApply(loaded -> unlock(version));
  }

  private Unlocked unlock(TransitVersion version) {
    byte[] material = storage.open(version.envelope());
    try (SecretBytes secret = SecretBytes.copyOf(material, SecretAccess.granted())) {
      Keystore keystore = new Keystore(storage.keys().keystore().cluster());
      keystore.add(version.binding(), secret);
      return new Unlocked(version, keystore);
    } finally {
      Arrays.fill(material, (byte) 0);
    }
  }

  /** Returns a sealer for one request. Only the first one for a version writes to the log. */
  CompletableFuture<Sealer> sealer(Unlocked unlocked, Context context) {
    return context
        .resume(storage.sessions().sharedNonces(unlocked.version().id()))
        .thenApply(nonces -> new Sealer(unlocked.keystore(), nonces, entropy));
  }

  /**
   * Decrypts a client's envelope. The keystore holds one version, so the id in the envelope cannot
   * select another key.
   */
  Bytes open(Unlocked unlocked, Bytes envelope, Bytes associatedData) {
    try {
      return Bytes.wrap(
          new Opener(unlocked.keystore()).open(envelope.toArray(), associatedData.toArray()));
    } catch (Fault notAuthentic) {
      metrics.recordDecryptionFailure(CiphertextSource.CLIENT);
      throw CoreError.INTEGRITY.fault("cipher: message authentication failed.");
    }
  }
}
