// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.service;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.transit.service.TransitCipher.Unlocked;
import io.pawl.secrets.features.transit.service.TransitService.Item;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.features.transit.state.TransitVersion;
import io.pawl.secrets.server.pipeline.Context;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A transit key for the duration of one request. Each version is unlocked at most once. */
final class TransitKeyHandle {
  /** Half the limit for a request, so that every ciphertext fits into a request to decrypt it. */
  private static final int MAX_MESSAGE_BYTES = 1 << 20;

  private final TransitCipher cipher;
  private final TransitKey key;
  private final Context context;
  private final Map<Long, CompletableFuture<Unlocked>> unlocked = new HashMap<>();
  private final Map<Long, CompletableFuture<Sealer>> sealers = new HashMap<>();

  TransitKeyHandle(TransitCipher cipher, TransitKey key, Context context) {
    this.cipher = cipher;
    this.key = key;
    this.context = context;
  }

  /** Runs the request's work, and then zeroes the versions that it unlocked. */
  <T> CompletableFuture<T> use(Function<TransitKeyHandle, CompletableFuture<T>> work) {
    return completedFuture(this).thenCompose(work).whenComplete((value, failure) -> zero());
  }

  CompletableFuture<Ciphertext> encrypt(Item<Bytes> item) {
    checkArgument(
        item.content().length() + item.associatedData().length() <= MAX_MESSAGE_BYTES,
        "plaintext and associated_data must not exceed 1 MiB together. Encrypt larger data under a data key.");
    long number = item.keyVersion() == 0 ? key.latestVersion() : item.keyVersion();
    long min = Math.max(key.minEncryptionVersion(), key.minDecryptionVersion());
    checkArgument(
        min <= number && number <= key.latestVersion(),
        "key_version must be between %s and %s.",
        min,
        key.latestVersion());
    return sealers
        .computeIfAbsent(number, missing -> unlock(number).thenCompose(this::sealer))
        .thenApply(sealer -> sealer.seal(item.content().toArray(), item.associatedData().toArray()))
        .thenApply(envelope -> new Ciphertext(number, Bytes.wrap(envelope)));
  }

  private CompletableFuture<Sealer> sealer(Unlocked material) {
    TransitVersion version = material.version();
    checkArgument(
        TransitTable.encrypts(context.state(), version),
        "Version %s was restored from a backup, so it only decrypts. Use the latest version.",
        version.number());
    return cipher.sealer(material, context);
  }

  CompletableFuture<Bytes> decrypt(Item<Ciphertext> item) {
    long number = item.content().version();
    checkArgument(number <= key.latestVersion(), "invalid ciphertext: version is too new.");
    checkArgument(
        number >= key.minDecryptionVersion(),
        "ciphertext or signature version is disallowed by policy (too old). min_decryption_version is %s.",
        key.minDecryptionVersion());
    return unlock(number)
        .thenApply(
            material -> cipher.open(material, item.content().envelope(), item.associatedData()));
  }

  /** Encrypts a ciphertext again, with the same associated data. */
  CompletableFuture<Ciphertext> rewrap(Item<Ciphertext> item) {
    return decrypt(item).thenApply(item::with).thenCompose(this::encrypt);
  }

  private CompletableFuture<Unlocked> unlock(long number) {
    return unlocked.computeIfAbsent(number, missing -> cipher.unlock(version(number), context));
  }

  /**
   * Looks up a version. Throws if it has been destroyed since the key was read, or if a restore has
   * brought back only older ones.
   */
  private TransitVersion version(long number) {
    Optional<TransitVersion> version = TransitTable.version(context.state(), key.name(), number);
    checkArgument(
        version.isPresent(),
        "Version %s was destroyed. Only a backup that has it can bring it back.",
        number);
    return version.get();
  }

  private void zero() {
    for (CompletableFuture<Unlocked> version : unlocked.values()) {
      var unused = version.thenAccept(material -> material.keystore().close());
    }
  }
}
