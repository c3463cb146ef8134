// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.values;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.pipeline.Context;
import io.pawl.app.service.keys.Keys;
import io.pawl.app.service.keys.WriterSessions;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.Bytes;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Encrypts values under this member's own registered epoch, and decrypts them. An envelope is bound
 * to the mount and the name of its value.
 */
public record ValueCipher(Keys keys, WriterSessions sessions) {
  /** A longer value is decrypted in the background, so that it does not delay other requests. */
  private static final int MAX_INLINE_BYTES = 96 << 10;

  /** Encrypts the plaintexts of one command under one key. */
  record Encryptor(Sealer sealer) {
    Bytes encrypt(ValueName name, Bytes plaintext) {
      return Bytes.wrap(sealer.seal(plaintext.toArray(), context(name)));
    }
  }

  CompletableFuture<Encryptor> encryptor(Context context) {
    return sealer(context).thenApply(Encryptor::new);
  }

  /** A sealer for the active storage key. If that key is outdated, apply refuses the envelope. */
  public CompletableFuture<Sealer> sealer(Context context) {
    DekId key =
        context
            .state()
            .keys()
            .activeStorageKey()
            .orElseThrow(() -> new Fault(Sentinel.NO_LEADER, "The cluster has no keys yet."));
    return load(key, context).thenCompose(loaded -> context.resume(sessions.sealer(key)));
  }

  /** The same outside of a request. It first unwraps every key, so it may block on the KEK. */
  public CompletableFuture<Sealer> sealer(State state) {
    KeyRing ring = state.keys().ring().orElseThrow();
    keys.load(ring);
    return sessions.sealer(ring.activeStorage());
  }

  /** The associated data of a value's envelopes. */
  public static byte[] context(ValueName name) {
    return name.toBytes().toArray();
  }

  public CompletableFuture<Bytes> encrypt(ValueName name, Bytes plaintext, Context context) {
    return encryptor(context).thenApply(encryptor -> encryptor.encrypt(name, plaintext));
  }

  CompletableFuture<Bytes> decrypt(ValueName name, DekId key, Bytes envelope, Context context) {
    Supplier<Bytes> plaintext = () -> decrypt(keys.keystore(), name, envelope);
    return envelope.length() > MAX_INLINE_BYTES
        ? load(key, context).thenCompose(loaded -> context.blocking(plaintext))
        : load(key, context).thenApply(loaded -> plaintext.get());
  }

  /** Decrypts an envelope whose key is in the keystore. */
  public static Bytes decrypt(Keystore keystore, ValueName name, Bytes envelope) {
    return Bytes.wrap(new Opener(keystore).open(envelope.toArray(), context(name)));
  }

  /** Unwraps a key that was added since the last refresh. */
  public CompletableFuture<?> load(DekId key, Context context) {
    return keys.keystore().contains(key)
        ? completedFuture(key)
        : context.blocking(
            () -> {
              keys.load(context.state().keys().ring().orElseThrow());
              return key;
            });
  }
}
