// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import com.google.common.collect.Maps;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/// Simulates the data loss that [WriterRegistryStore] permits in a crash: the most recent commits
/// since the last sync. An undo log makes the loss exact and repeatable, which killing a process
/// does not.
public final class LossyStore implements WriterRegistryStore {
  private final WriterRegistryStore store;

  /// The rows that each unsynced commit overwrote, newest first.
  private final Deque<Map<Bytes, Optional<Bytes>>> undoLog = new ArrayDeque<>();

  public LossyStore(WriterRegistryStore store) {
    this.store = store;
  }

  public int unsyncedCommits() {
    return undoLog.size();
  }

  /// Reverts up to this many unsynced commits.
  public void lose(int commits) {
    for (int i = 0; i < commits && !undoLog.isEmpty(); i++) {
      store.commit(undoLog.pop());
    }
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return store.get(key);
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    store.scan(from, visitor);
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    undoLog.push(Maps.toMap(changes.keySet(), store::get));
    store.commit(changes);
  }

  @Override
  public void sync() {
    store.sync();
    undoLog.clear();
  }

  @Override
  public void close() {
    store.close();
  }
}
