// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The rules of the writer registry and the key ring, in plain collections. Where the real registry
/// overwrites one row per slot, the model keeps every registration that it has granted.
final class RegistryModel {
  /// What a caller sees. A refusal has the name of its sentinel.
  enum Outcome {
    INSERTED,
    ADVANCED,
    REPLAYED,
    EPOCH_ROLLBACK,
    WRITER_CLONED,
    SLOT_TAKEN,
    DONE,
    KEY_UNKNOWN,
    KEY_CONFLICT,
    KEY_ACTIVE
  }

  final Map<DekId, Purpose> ring = new TreeMap<>();
  final Map<Purpose, DekId> active = new EnumMap<>(Purpose.class);
  final ListMultimap<WriterKey, Registration> granted = LinkedListMultimap.create();
  private final Set<DekId> retired = new HashSet<>();

  /// Starts a cluster. Any earlier key is from a backup, which may lack its latest epochs.
  void start(DekId storage, DekId raft) {
    retired.addAll(ring.keySet());
    ring.clear();
    activate(Purpose.STORAGE, storage);
    activate(Purpose.RAFT, raft);
  }

  Outcome register(Registration request) {
    if (ring.get(request.dek()) != Purpose.RAFT) {
      return Outcome.KEY_UNKNOWN;
    }
    List<Registration> history = granted.get(request.rowKey());
    if (history.stream().anyMatch(earlier -> !earlier.node().equals(request.node()))) {
      return Outcome.SLOT_TAKEN;
    }
    if (history.stream().anyMatch(earlier -> earlier.epoch().value() > request.epoch().value())) {
      return Outcome.EPOCH_ROLLBACK;
    }
    if (history.stream().anyMatch(earlier -> earlier.epoch().equals(request.epoch()))) {
      return history.contains(request) ? Outcome.REPLAYED : Outcome.WRITER_CLONED;
    }
    history.add(request);
    return history.size() == 1 ? Outcome.INSERTED : Outcome.ADVANCED;
  }

  /// Adds a key, under which its proposer may register. An id is never used twice.
  Outcome rotate(Purpose purpose, DekId key, Optional<Registration> proposer) {
    if (ring.containsKey(key) || retired.contains(key)) {
      return Outcome.KEY_CONFLICT;
    }
    activate(purpose, key);
    proposer.ifPresent(writer -> granted.put(writer.rowKey(), writer));
    return Outcome.DONE;
  }

  Outcome retire(DekId key) {
    if (active.containsValue(key)) {
      return Outcome.KEY_ACTIVE;
    }
    if (ring.remove(key) != null) {
      retired.add(key);
    }
    return retired.contains(key) ? Outcome.DONE : Outcome.KEY_UNKNOWN;
  }

  private void activate(Purpose purpose, DekId key) {
    ring.put(key, purpose);
    active.put(purpose, key);
  }
}
