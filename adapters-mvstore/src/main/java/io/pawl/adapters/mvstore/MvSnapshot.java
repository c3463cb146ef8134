// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.RootReference;

/// The rows as of one commit, which later commits do not change. Thread-safe.
///
/// A snapshot counts its users, and MVStore does not reuse the space of its pages until the last
/// one has [released][#release] it.
final class MvSnapshot {
  private final MVStore store;
  private final MVMap<byte[], byte[]> rows;
  private final MVStore.TxCounter version;
  private final RootReference<byte[], byte[]> tree;
  private final AtomicInteger users = new AtomicInteger(1);

  /// Captures the current state. The caller is the first user.
  MvSnapshot(MVStore store, MVMap<byte[], byte[]> rows) {
    this.store = store;
    this.rows = rows;
    this.version = store.registerVersionUsage();
    this.tree = rows.flushAndGetRoot();
  }

  /// Adds a user. Returns false if the last one has already left, so the pages may be gone.
  boolean tryRetain() {
    return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
  }

  void release() {
    if (users.decrementAndGet() == 0) {
      store.deregisterVersionUsage(version);
    }
  }

  Optional<Bytes> get(Bytes key) {
    return Optional.ofNullable(rows.get(tree.root, key.toArray())).map(Bytes::wrap);
  }

  /// Visits the rows in key order, for as long as the visitor returns true.
  void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    Cursor<byte[], byte[]> cursor =
        rows.cursor(tree, from.toArray(), /* to= */ null, /* reverse= */ false);
    boolean wantsMore = true;
    while (wantsMore && cursor.hasNext()) {
      wantsMore = visitor.test(Bytes.wrap(cursor.next()), Bytes.wrap(cursor.getValue()));
    }
  }
}
