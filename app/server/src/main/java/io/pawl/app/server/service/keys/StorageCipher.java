// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.replica.UnwrappedKeys;
import io.pawl.app.replica.WriterSessions;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.ports.Metrics;
import io.pawl.app.server.ports.Metrics.CiphertextSource;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.error.LogError;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Encrypts what slices store, under this member's own registered epoch, and decrypts it. */
public record StorageCipher(UnwrappedKeys keys, WriterSessions sessions, Metrics metrics) {
  /** A longer envelope is decrypted in the background, so that it does not delay other requests. */
  private static final int MAX_INLINE_BYTES = 96 << 10;

  /** A sealer for the active storage key. If that key is outdated, apply refuses the envelope. */
  public CompletableFuture<Sealer> sealer(Context context) {
    DekId key =
        KeyTable.activeStorageKey(context.state())
            .orElseThrow(() -> new Fault(LogError.NO_LEADER, "The cluster has no keys yet."));
    return load(key, context).thenCompose(loaded -> context.resume(sessions.sealer(key)));
  }

  /** The same outside of a request. It first unwraps every key, so it may block on the KEK. */
  public CompletableFuture<Sealer> sealer(State state) {
    KeyRing ring = KeyTable.ring(state).orElseThrow();
    keys.load(ring);
    return sessions.sealer(ring.activeStorage());
  }

  public CompletableFuture<Bytes> encrypt(Bytes plaintext, Bytes boundTo, Context context) {
    return sealer(context)
        .thenApply(sealer -> Bytes.wrap(sealer.seal(plaintext.toArray(), boundTo.toArray())));
  }

  public CompletableFuture<Bytes> decrypt(BoundEnvelope stored, Context context) {
    DekId key = stored.key();
    Supplier<Bytes> plaintext = () -> Bytes.wrap(open(stored));
    return stored.envelope().length() > MAX_INLINE_BYTES
        ? load(key, context).thenCompose(loaded -> context.blocking(plaintext))
        : load(key, context).thenApply(loaded -> plaintext.get());
  }

  /**
   * Decrypts a stored envelope whose key is loaded. A failure alerts the operator, so the envelope
   * must not come from a client.
   */
  public byte[] open(BoundEnvelope stored) {
    try {
      return stored.open(keys.keystore());
    } catch (Fault fault) {
      if (fault.sentinel() == CoreError.INTEGRITY) {
        metrics.recordDecryptionFailure(CiphertextSource.STORE);
      }
      throw fault;
    }
  }

  /** Unwraps a key that was added since the last refresh. */
  public CompletableFuture<?> load(DekId key, Context context) {
    return keys.keystore().contains(key)
        ? completedFuture(key)
        : context.blocking(
            () -> {
              keys.load(KeyTable.ring(context.state()).orElseThrow());
              return key;
            });
  }
}
