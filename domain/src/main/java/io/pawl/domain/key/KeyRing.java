// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import io.pawl.domain.machine.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A cluster's data encryption keys, all wrapped with the same key encryption key (KEK). For each
/// [Purpose], the ring holds one active key and the older keys that have not been retired. A key
/// keeps its id and purpose until it is retired. Only replacing the KEK changes its wrapped bytes.
///
/// @param keys in id order
/// @param kekHistory the KEK that wraps the keys, and its predecessors
public record KeyRing(
    DekId activeStorage, DekId activeRaft, List<RingKey> keys, KekHistory kekHistory) {
  public static final int MAX_KEYS = 4096;

  public KeyRing {
    keys = List.copyOf(keys);
    checkArgument(
        keys.size() <= MAX_KEYS,
        "A key ring is limited to %s keys, not %s.",
        MAX_KEYS,
        keys.size());
    checkArgument(isSorted(keys), "The keys are not sorted by id.");
    checkArgument(
        keys.stream().map(RingKey::wrapped).distinct().count() == keys.size(),
        "Two wrapped keys are identical.");
    checkArgument(
        hasPurpose(Purpose.STORAGE, activeStorage, keys)
            && hasPurpose(Purpose.RAFT, activeRaft, keys),
        "An active key is missing or has the wrong purpose.");
  }

  /// Reads the ring from the replicated state. Empty before the bootstrap.
  public static Optional<KeyRing> storedIn(State state) {
    return state.get(KeyRingCodec.KEY).map(row -> KeyRingCodec.decode(row).orElseThrow());
  }

  /// The ring that a bootstrap creates.
  public static KeyRing initial(RingKey storage, RingKey raft, KekHistory kekHistory) {
    return new KeyRing(storage.id(), raft.id(), sorted(List.of(storage, raft)), kekHistory);
  }

  private static List<RingKey> sorted(List<RingKey> keys) {
    return keys.stream().sorted(Comparator.comparing(RingKey::id)).toList();
  }

  private KeyRing withKeys(List<RingKey> newKeys) {
    return new KeyRing(activeStorage, activeRaft, newKeys, kekHistory);
  }

  public KeyRing withKekHistory(KekHistory history) {
    return new KeyRing(activeStorage, activeRaft, keys, history);
  }

  /// The KEK that wraps every key.
  public KekId currentKek() {
    return kekHistory.current();
  }

  public Optional<RingKey> find(DekId id) {
    return find(id, keys);
  }

  /// Whether writers may register under a key. Only raft keys use registered nonces. A storage key
  /// has no writers, because its nonces are derived from the content that it encrypts.
  public boolean acceptsWriters(DekId id) {
    return hasPurpose(Purpose.RAFT, id, keys);
  }

  /// The key that encrypts new data for this purpose.
  public RingKey active(Purpose purpose) {
    return find(activeId(purpose)).orElseThrow();
  }

  public KeyState stateOf(RingKey key) {
    return key.id().equals(activeId(key.purpose())) ? KeyState.ACTIVE : KeyState.OLD;
  }

  public boolean isFull() {
    return keys.size() == MAX_KEYS;
  }

  /// Finds a key with the same id or the same wrapped bytes as the proposed one.
  public Optional<RingKey> conflictWith(RingKey proposed) {
    return find(proposed.id()).or(() -> keys.stream().filter(proposed::conflictsWith).findFirst());
  }

  /// Returns this ring with the key added and active for its purpose.
  public KeyRing rotatedTo(RingKey added) {
    List<RingKey> extended = new ArrayList<>(keys);
    extended.add(added);
    boolean forStorage = added.purpose() == Purpose.STORAGE;
    return new KeyRing(
        forStorage ? added.id() : activeStorage,
        forStorage ? activeRaft : added.id(),
        sorted(extended),
        kekHistory);
  }

  /// Returns this ring without a key, which must not be active.
  public KeyRing without(DekId id) {
    return withKeys(keys.stream().filter(key -> !key.id().equals(id)).toList());
  }

  /// Returns this ring with its keys wrapped by a new KEK.
  ///
  /// @param wrapped in key order, without duplicates
  public KeyRing rewrapped(List<WrappedDek> wrapped) {
    checkArgument(
        wrapped.size() == keys.size(),
        "Got %s wrapped keys, expected %s.",
        wrapped.size(),
        keys.size());
    return withKeys(Streams.zip(keys.stream(), wrapped.stream(), RingKey::rewrapped).toList());
  }

  private DekId activeId(Purpose purpose) {
    return switch (purpose) {
      case STORAGE -> activeStorage;
      case RAFT -> activeRaft;
    };
  }

  private static boolean isSorted(List<RingKey> keys) {
    return Comparators.isInStrictOrder(
        Lists.transform(keys, RingKey::id), Comparator.naturalOrder());
  }

  private static boolean hasPurpose(Purpose purpose, DekId id, List<RingKey> keys) {
    return find(id, keys).filter(key -> key.purpose() == purpose).isPresent();
  }

  private static Optional<RingKey> find(DekId id, List<RingKey> keys) {
    int index = Collections.binarySearch(Lists.transform(keys, RingKey::id), id);
    return index < 0 ? Optional.empty() : Optional.of(keys.get(index));
  }

  /// Summarizes the ring, which may hold thousands of keys.
  @Override
  public String toString() {
    return "%s keys, active %s for storage and %s for raft"
        .formatted(keys.size(), activeStorage, activeRaft);
  }
}
