// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.State;
import io.pawl.domain.rotation.KeyTable;
import io.pawl.domain.seal.KeyedDigest;
import io.pawl.domain.seal.Keystore;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// The digests of this member's state after its most recent log entries. A digest is a running hash
/// of all writes, which members compare to detect that their states have diverged. Thread-safe.
final class RecentDigests {
  /// Covers a few seconds under full load, which is long enough for another member to ask.
  private static final int CAPACITY = 1 << 14;

  /// A ring buffer, indexed by log index.
  private final AtomicReferenceArray<Digest> digests = new AtomicReferenceArray<>(CAPACITY);

  /// A digest, and the raft key that was active at its index.
  private record Digest(long index, long value, DekId key) {}

  /// Records the digest of a state, unless the state has no keys yet.
  void add(State state) {
    long index = state.applied().index();
    KeyTable.activeRaftKey(state)
        .map(key -> new Digest(index, state.digest(), key))
        .ifPresent(digest -> digests.set(Math.floorMod(index, CAPACITY), digest));
  }

  /// Returns the [KeyedDigest] of the state after an entry. Empty if the entry is not among the
  /// recent ones, or the keystore lacks the raft key that was active then.
  Optional<Long> keyedAt(long index, Keystore keys) {
    return Optional.ofNullable(digests.get(Math.floorMod(index, CAPACITY)))
        .filter(digest -> digest.index() == index)
        .flatMap(digest -> KeyedDigest.of(keys, digest.key(), index, digest.value()));
  }
}
