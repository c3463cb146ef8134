// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.State;
import io.pawl.domain.rotation.KeyTable;
import io.pawl.domain.seal.Sealer;
import java.util.concurrent.CompletableFuture;

/// Provides this member's sealer for the commits and claims that it proposes. Thread-safe.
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
  public CompletableFuture<Sealer> active(Threads threads) {
    DekId key = KeyTable.activeRaftKey(state).orElseThrow(UnwrappedKeys::noKeysYet);
    return unwrap(key, threads)
        .thenCompose(_ -> {
          CompletableFuture<Sealer> session = sessions.sealer(key);
          return session.isDone() ? session : threads.resume(session);
        });
  }

  private CompletableFuture<?> unwrap(DekId key, Threads threads) {
    if (keys.keystore().contains(key)) {
      return completedFuture(key);
    }
    return threads.blocking(() -> {
      keys.load(UnwrappedKeys.ringOf(state));
      return key;
    });
  }
}
