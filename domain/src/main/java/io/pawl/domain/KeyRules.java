// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import com.google.common.collect.Lists;
import io.pawl.domain.Command.AutoRotate;
import io.pawl.domain.Command.Bootstrap;
import io.pawl.domain.Command.Rewrap;
import io.pawl.domain.Command.Rotate;
import io.pawl.domain.Result.Done;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.writer.Registration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Applies changes to the key ring. The order of the checks determines the stored result, so it must
 * not change.
 */
final class KeyRules {

  private KeyRules() {}

  static StoredResult bootstrap(State state, Bootstrap command, long revision) {
    Optional<KeyRing> existing = state.keys().ring();
    if (existing.isPresent()) {
      return Refusal.of(
          RefusalCode.ALREADY_BOOTSTRAPPED,
          existing.get().activeStorage().value(),
          existing.get().activeRaft().value());
    }
    for (WrappedKey key : List.of(command.storage(), command.raft())) {
      if (key.wrapped().isEmpty()) {
        return Refusal.of(RefusalCode.KEY_EMPTY, key.id().value());
      }
    }
    RingKey storage =
        new RingKey(command.storage(), Purpose.STORAGE, command.createdAt(), revision);
    RingKey raft = new RingKey(command.raft(), Purpose.RAFT, command.createdAt(), revision);
    if (storage.conflictsWith(raft)) {
      return conflict(storage, raft);
    }
    state.keys().put(KeyRing.initial(storage, raft));
    state.raiseClusterVersion(command.clusterVersion());
    return register(state, List.of(storage.id(), raft.id()), command.cohort(), revision);
  }

  /** Makes the keys of a backup decrypt-only, because it may lack their latest epochs. */
  static void restore(State state, Bootstrap command, ClusterId origin, long revision) {
    RingKey storage =
        new RingKey(command.storage(), Purpose.STORAGE, command.createdAt(), revision);
    RingKey raft = new RingKey(command.raft(), Purpose.RAFT, command.createdAt(), revision);
    KeyRing ring = state.keys().ring().orElseThrow();
    state.keys().put(ring.restoredFrom(origin).rotatedTo(storage).rotatedTo(raft));
    state.transit().markRestored(revision);
  }

  static StoredResult rotate(State state, Rotate command, long revision) {
    DekId id = command.key().id();
    if (command.kind() != Rotate.Kind.ROTATE) {
      return Refusal.of(RefusalCode.ROTATION_UNSUPPORTED, command.kind().subtag(), id.value());
    }
    Optional<KeyRing> ring = state.keys().ring();
    if (ring.isEmpty()) {
      return Refusal.of(RefusalCode.NOT_BOOTSTRAPPED);
    }
    KeyRing existing = ring.get();
    RingKey added = new RingKey(command.key(), command.purpose(), command.createdAt(), revision);
    Optional<RingKey> conflict = existing.conflictWith(added);
    if (conflict.isPresent()) {
      return conflict(conflict.get(), added);
    }
    if (state.keys().isTaken(id)) {
      return Refusal.of(RefusalCode.KEY_ID_IN_USE, id.value());
    }
    if (existing.isFull()) {
      return Refusal.of(RefusalCode.KEY_RING_FULL, existing.keys().size());
    }
    state.keys().put(existing.rotatedTo(added));
    return register(state, List.of(id), List.of(command.proposer()), revision);
  }

  static StoredResult autoRotate(State state, AutoRotate command, long revision) {
    Optional<DekId> active =
        state.keys().ring().map(ring -> ring.active(command.rotation().purpose()).id());
    return active.equals(Optional.of(command.replacing()))
        ? rotate(state, command.rotation(), revision)
        : Refusal.of(RefusalCode.KEY_ALREADY_ROTATED, command.replacing().value());
  }

  /** Idempotent. The key's writers stay in the registry, as a record of the nonces it has used. */
  static StoredResult retire(State state, DekId id, long revision) {
    KeyTable keys = state.keys();
    Optional<KeyRing> ring = keys.ring().filter(it -> it.find(id).isPresent());
    if (ring.isEmpty()) {
      return keys.isRetired(id)
          ? new Done(revision, 0)
          : Refusal.of(RefusalCode.KEY_NOT_IN_RING, id.value());
    }
    if (id.equals(ring.get().activeStorage())) {
      return Refusal.of(RefusalCode.STORAGE_KEY_ACTIVE, id.value());
    }
    if (id.equals(ring.get().activeRaft())) {
      return Refusal.of(RefusalCode.RAFT_KEY_ACTIVE, id.value());
    }
    long ciphertexts = keys.ciphertextsUnder(id);
    if (ciphertexts > 0) {
      return Refusal.of(RefusalCode.KEY_HAS_CIPHERTEXTS, id.value(), ciphertexts);
    }
    keys.put(ring.get().without(id));
    keys.markRetired(id, revision);
    return new Done(revision, 0);
  }

  static StoredResult rewrap(State state, Rewrap command, long revision) {
    List<WrappedDek> wrapped = Lists.transform(command.keys(), WrappedKey::wrapped);
    Optional<KeyRing> ring = state.keys().ring();
    if (ring.isEmpty()) {
      return Refusal.of(RefusalCode.NOT_BOOTSTRAPPED);
    }
    KeyRing existing = ring.get();
    if (!Lists.transform(existing.keys(), RingKey::id)
        .equals(Lists.transform(command.keys(), WrappedKey::id))) {
      return Refusal.of(RefusalCode.KEY_RING_CHANGED, wrapped.size(), existing.keys().size());
    }
    for (WrappedKey key : command.keys()) {
      if (key.wrapped().isEmpty()) {
        return Refusal.of(RefusalCode.KEY_EMPTY, key.id().value());
      }
    }
    if (Set.copyOf(wrapped).size() < wrapped.size()) {
      return Refusal.of(RefusalCode.REWRAP_DUPLICATE);
    }
    state.keys().put(existing.rewrapped(wrapped));
    return new Done(revision, 0);
  }

  /** Refuses an envelope under any but the active storage key, so that old keys gain no data. */
  static Optional<StoredResult> refusalUnlessActive(State state, DekId key) {
    Optional<DekId> active = state.keys().activeStorageKey();
    if (active.isEmpty()) {
      return Optional.of(Refusal.of(RefusalCode.NO_ACTIVE_KEY, key.value()));
    }
    return active.get().equals(key)
        ? Optional.empty()
        : Optional.of(Refusal.of(RefusalCode.KEY_REPLACED, key.value(), active.get().value()));
  }

  /** A command may register writers only under the keys that it adds. */
  private static StoredResult register(
      State state, List<DekId> added, List<Registration> writers, long revision) {
    for (Registration writer : writers) {
      StoredResult result =
          added.contains(writer.dek())
              ? WriterRules.register(state, writer, revision)
              : Refusal.of(
                  RefusalCode.WRITER_KEY_NOT_ADDED, writer.node().bits(), writer.dek().value());
      if (result instanceof Refusal) {
        return result;
      }
    }
    return new Done(revision, 0);
  }

  private static Refusal conflict(RingKey existing, RingKey proposed) {
    return existing.id().equals(proposed.id())
        ? Refusal.of(RefusalCode.KEY_ID_IN_USE, proposed.id().value())
        : Refusal.of(RefusalCode.KEY_BYTES_IN_USE, proposed.id().value(), existing.id().value());
  }
}
