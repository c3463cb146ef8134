// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.State;
import io.pawl.domain.rotation.KeyTable;
import io.pawl.domain.seal.Sealer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Provides the [Sealer] with which this member encrypts the commits and claims that it proposes. A
/// sealer needs both an unwrapped key and a registered epoch, and this class waits for whichever is
/// missing. Thread-safe.
public final class Sealers {
  private final State state;
  private final UnwrappedKeys keys;
  private final WriterSessions sessions;

  public Sealers(State state, UnwrappedKeys keys, WriterSessions sessions) {
    this.state = state;
    this.keys = keys;
    this.sessions = sessions;
  }

  /// Returns the sealer for the active raft key. The first call after a start or a rotation unwraps
  /// that key if necessary, and registers an epoch under it.
  ///
  /// @param threads unwraps the key, and completes the result after a registration. They may block
  public CompletableFuture<Sealer> active(Executor threads) {
    DekId key = KeyTable.activeRaftKey(state).orElseThrow(UnwrappedKeys::noKeysYet);
    CompletableFuture<Void> unwrapped =
        keys.keystore().contains(key)
            ? completedFuture(null)
            : CompletableFuture.runAsync(() -> keys.load(UnwrappedKeys.ringOf(state)), threads);
    return unwrapped.thenCompose(_ -> {
      CompletableFuture<Sealer> session = sessions.sealer(key);
      // The empty callback moves the completion from the log's thread to the caller's executor.
      return session.isDone() ? session : session.whenCompleteAsync((_, _) -> {}, threads);
    });
  }
}
