// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.state.ValueChange.Reencrypt;
import io.pawl.secrets.features.kv.state.ValueHistory;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.features.kv.state.ValueVersion;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.server.pipeline.Context;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Moves the versions that an undo may copy to the active storage key. An undo copies an envelope as
 * it is, so repeated undos could otherwise stay ahead of the background re-encryption, and keep an
 * old key from being retired.
 */
record UndoSources(StorageCipher cipher) {
  /**
   * Re-encrypts the two newest versions, if necessary. Which of them is copied depends on
   * concurrent requests. Once both are under the active key, so is every later version.
   */
  CompletableFuture<Void> reencrypt(ValueName name, Context.Prerequisite context) {
    ValueHistory history = ValueTable.history(context.state(), name).orElse(ValueHistory.empty(0));
    long newest = history.newestNumber();
    CompletableFuture<Void> done = completedFuture(null);
    for (ValueVersion version : history.versions()) {
      if (version.number() >= newest - 1 && isUnderOldKey(version, context)) {
        done = done.thenCompose(previous -> reencrypt(name, version, context));
      }
    }
    return done;
  }

  private static boolean isUnderOldKey(ValueVersion version, Context context) {
    return !KeyTable.activeStorageKey(context.state()).equals(Optional.of(version.key()));
  }

  private CompletableFuture<Void> reencrypt(
      ValueName name, ValueVersion version, Context.Prerequisite context) {
    Optional<Bytes> stored = ValueTable.envelope(context.state(), name, version);
    if (stored.isEmpty()) {
      return completedFuture(null);
    }
    // Reserve memory for the old ciphertext, the plaintext and the new ciphertext.
    context.reserve(3L * version.length());
    return cipher
        .decrypt(name.bind(stored.get()), context)
        .thenCompose(plaintext -> cipher.encrypt(plaintext, name.toBytes(), context))
        .thenApply(envelope -> new Reencrypt(name, version.number(), version.revision(), envelope))
        .thenCompose(change -> context.commit(new Write(context.now(), List.of(change))))
        .thenAccept(done -> {})
        .exceptionallyCompose(
            // Skip a damaged version, because an undo must still be able to replace it.
            thrown -> isDamage(thrown) ? completedFuture(null) : failedFuture(thrown));
  }

  private static boolean isDamage(Throwable thrown) {
    return thrown.getCause() instanceof Fault fault && fault.sentinel() == CoreError.INTEGRITY;
  }
}
