// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.transit;

import com.google.common.cache.CacheBuilder;
import io.pawl.app.pipeline.Context;
import io.pawl.app.service.keys.KeyGenerator;
import io.pawl.app.service.values.ValueCipher;
import io.pawl.domain.State;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.NonceSequence;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.transit.KeyMaterial;
import io.pawl.domain.transit.TransitName;
import io.pawl.domain.transit.TransitVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Entropy;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;

/**
 * Generates and decrypts the material of transit keys, and holds this member's epochs under them.
 * Decrypted material is not cached, so it leaves memory with the request that used it. Thread-safe.
 */
public final class TransitCipher {
  /** About 400 bytes each. An evicted version costs a new epoch when it is next used. */
  private static final int MAX_EPOCHS = 50_000;

  private final ValueCipher storage;
  private final Entropy entropy;

  /** Keyed by the version's revision, because its number and its id can be reused. */
  private final ConcurrentMap<Long, CompletableFuture<NonceSequence>> epochs =
      CacheBuilder.newBuilder()
          .maximumSize(MAX_EPOCHS)
          .<Long, CompletableFuture<NonceSequence>>build()
          .asMap();

  public TransitCipher(ValueCipher storage, Entropy entropy) {
    this.storage = storage;
    this.entropy = entropy;
  }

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
        .thenApply(loaded -> unlock(version, storage.keys().keystore()));
  }

  private static Unlocked unlock(TransitVersion version, Keystore storageKeys) {
    byte[] material = version.decrypt(storageKeys);
    try (SecretBytes secret = SecretBytes.copyOf(material, SecretAccess.granted())) {
      Keystore keystore = new Keystore(storageKeys.cluster());
      keystore.add(KeyBinding.ofTransitKey(version.id()), secret);
      return new Unlocked(version, keystore);
    } finally {
      Arrays.fill(material, (byte) 0);
    }
  }

  /** Returns a sealer for one request. Only the first one for a version writes to the log. */
  CompletableFuture<Sealer> sealer(Unlocked unlocked, Context context) {
    TransitVersion version = unlocked.version();
    CompletableFuture<NonceSequence> epoch =
        epochs.compute(
            version.revision(),
            (revision, last) ->
                last == null || last.isCompletedExceptionally()
                    ? storage.sessions().registerEpoch(version.id())
                    : last);
    return context
        .resume(epoch)
        .thenApply(nonces -> new Sealer(unlocked.keystore(), nonces, entropy));
  }
}
