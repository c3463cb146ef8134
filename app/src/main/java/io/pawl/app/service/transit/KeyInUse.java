// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.transit;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.pipeline.Context;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.transit.TransitKey;
import io.pawl.domain.transit.TransitVersion;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A transit key as one request uses it. Closing it zeroes the versions that were unlocked. */
final class KeyInUse implements AutoCloseable {
  private final TransitCipher cipher;
  private final TransitKey key;
  private final Context context;
  private final Keystore keystore;
  private final Map<Long, CompletableFuture<Sealer>> sealers = new HashMap<>();

  KeyInUse(TransitCipher cipher, TransitKey key, Context context) {
    this.cipher = cipher;
    this.key = key;
    this.context = context;
    this.keystore = cipher.newKeystore();
  }

  /**
   * Encrypts a plaintext.
   *
   * @param requested the version to use, or 0 for the latest
   */
  CompletableFuture<Ciphertext> encrypt(Bytes plaintext, Bytes associatedData, long requested) {
    long number = requested == 0 ? key.latestVersion() : requested;
    return sealers
        .computeIfAbsent(number, this::sealer)
        .thenApply(sealer -> sealer.seal(plaintext.toArray(), associatedData.toArray()))
        .thenApply(envelope -> new Ciphertext(number, Bytes.wrap(envelope)));
  }

  private CompletableFuture<Sealer> sealer(long number) {
    long min = Math.max(key.minEncryptionVersion(), key.minDecryptionVersion());
    checkArgument(
        min <= number && number <= key.latestVersion(),
        "key_version must be between %s and %s.",
        min,
        key.latestVersion());
    TransitVersion version = version(number);
    checkArgument(
        context.state().transit().acceptsWriters(version.id()),
        "Version %s was restored from a backup, so it only decrypts. Use the latest version.",
        number);
    return cipher.sealer(version, keystore, context);
  }

  CompletableFuture<Bytes> decrypt(Ciphertext ciphertext, Bytes associatedData) {
    checkArgument(
        ciphertext.version() <= key.latestVersion(), "invalid ciphertext: version is too new.");
    checkArgument(
        ciphertext.version() >= key.minDecryptionVersion(),
        "ciphertext or signature version is disallowed by policy (too old). min_decryption_version is %s.",
        key.minDecryptionVersion());
    TransitVersion version = version(ciphertext.version());
    // The opener selects a key by the envelope's id, which must not override the version.
    if (!Envelope.key(ciphertext.envelope())
        .orElse(
            malformed -> {
              throw notAuthentic();
            })
        .equals(version.id())) {
      throw notAuthentic();
    }
    return cipher
        .unlock(version, keystore, context)
        .thenApply(unlocked -> open(ciphertext.envelope(), associatedData));
  }

  private Bytes open(Bytes envelope, Bytes associatedData) {
    try {
      return Bytes.wrap(new Opener(keystore).open(envelope.toArray(), associatedData.toArray()));
    } catch (Fault altered) {
      throw notAuthentic();
    }
  }

  private static Fault notAuthentic() {
    return new Fault(Sentinel.INTEGRITY, "cipher: message authentication failed.");
  }

  /** The version may have been trimmed or deleted since the key was read. */
  private TransitVersion version(long number) {
    return context
        .state()
        .transit()
        .version(key.name(), number)
        .orElseThrow(TransitKeyService::unknownKey);
  }

  @Override
  public void close() {
    keystore.close();
  }
}
