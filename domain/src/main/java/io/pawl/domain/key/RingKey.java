// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

/// A key in the ring. Only its wrapped bytes ever change, when the KEK is replaced.
///
/// @param revision the revision that added the key
public record RingKey(
    DekId id, Purpose purpose, WrappedDek wrapped, CreatedAt createdAt, long revision) {

  public RingKey(WrappedKey key, Purpose purpose, CreatedAt createdAt, long revision) {
    this(key.id(), purpose, key.wrapped(), createdAt, revision);
  }

  public RingKey {
    checkArgument(!wrapped.isEmpty(), "Key %s is empty.", id);
    checkArgument(revision >= 0, "Negative revision %s.", revision);
  }

  /// Whether the keys have the same id or the same wrapped bytes.
  public boolean conflictsWith(RingKey other) {
    return id.equals(other.id) || wrapped.equals(other.wrapped);
  }

  /// This key, wrapped with a new KEK.
  RingKey rewrapped(WrappedDek other) {
    return new RingKey(id, purpose, other, createdAt, revision);
  }

  @Override
  public String toString() {
    return "key %s for %s from revision %s".formatted(id, purpose, revision);
  }
}
