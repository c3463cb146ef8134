// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The commands in the life of a data encryption key. They write to the [KeyTable].
///
/// - [Bootstrap] creates the [KeyRing], with one key for each [Purpose].
/// - [Rotate] adds a key and makes it the active one. The previous key still decrypts.
/// - [AutoRotate] does the same, but only if a given key is still the active one.
/// - [ScheduleRotation] sets the age at which the leader rotates a key.
/// - [Retire] removes a key that is no longer active.
///
/// [KeyChangeCodec] describes the encoding.
public sealed interface KeyChange extends Command {
  /// The raft key that this command would add, so that the log can verify entries under that key
  /// before the command is applied. The key's revision is not known yet, and is given as 0.
  default Optional<RingKey> addedRaftKey() {
    return Optional.empty();
  }

  /// Adds the initial storage and Raft keys.
  ///
  /// @param cohort the writers to register under the raft key. Members leave it empty, and register
  ///   when they first encrypt
  /// @param clusterVersion the version at which a new cluster starts. A restore ignores it
  /// @param kek the KEK that has wrapped both keys
  record Bootstrap(
      CreatedAt createdAt,
      WrappedKey storage,
      WrappedKey raft,
      List<Registration> cohort,
      ClusterVersion clusterVersion,
      KekId kek)
      implements KeyChange {
    static final int MAX_COHORT_SIZE = 16_384;

    public Bootstrap {
      cohort = List.copyOf(cohort);
      checkArgument(
          cohort.size() <= MAX_COHORT_SIZE,
          "A cohort must not exceed %s writers.",
          MAX_COHORT_SIZE);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<KeyRing> existing = KeyRing.storedIn(tx);
      if (existing.isPresent()) {
        return Refusal.of(
            RefusalCode.ALREADY_BOOTSTRAPPED,
            existing.get().activeStorage().value(),
            existing.get().activeRaft().value());
      }
      for (WrappedKey key : List.of(storage, raft)) {
        if (key.wrapped().isEmpty()) {
          return Refusal.of(RefusalCode.KEY_EMPTY, key.id().value());
        }
      }
      RingKey storageKey = new RingKey(storage, Purpose.STORAGE, createdAt, tx.newRevision());
      RingKey raftKey = new RingKey(raft, Purpose.RAFT, createdAt, tx.newRevision());
      if (storageKey.conflictsWith(raftKey)) {
        return conflictRefusal(storageKey, raftKey);
      }
      KeyTable.put(tx, KeyRing.initial(storageKey, raftKey, KekHistory.startingWith(kek)));
      tx.raiseClusterVersion(clusterVersion);
      return registerWriters(tx, raft.id(), cohort);
    }

    @Override
    public void writeTo(ByteWriter out) {
      KeyChangeCodec.writeHeader(out, Opcode.BOOTSTRAP, createdAt);
      KeyChangeCodec.writeKey(out, storage);
      KeyChangeCodec.writeKey(out, raft);
      out.u32(cohort.size());
      cohort.forEach(writer -> writer.writeTo(out));
      kek.writeTo(out);
      clusterVersion.writeTo(out);
    }

    public static Bootstrap read(ByteReader in) {
      CreatedAt createdAt = KeyChangeCodec.readHeader(in);
      WrappedKey storage = KeyChangeCodec.readKey(in);
      WrappedKey raft = KeyChangeCodec.readKey(in);
      List<Registration> cohort = in.list(in.u32("count"), Registration::read);
      KekId kek = KekId.read(in);
      return new Bootstrap(createdAt, storage, raft, cohort, ClusterVersion.read(in), kek);
    }

    @Override
    public Priority priority() {
      return Priority.ESSENTIAL;
    }

    @Override
    public Optional<RingKey> addedRaftKey() {
      return unappliedKey(raft, Purpose.RAFT, createdAt);
    }

    /// Like [#addedRaftKey], for the storage key.
    public Optional<RingKey> addedStorageKey() {
      return unappliedKey(storage, Purpose.STORAGE, createdAt);
    }
  }

  /// Adds a key, and activates it for its purpose.
  ///
  /// @param proposer registers the member that generated a raft key. Empty for a storage key, which
  ///   has no writers
  /// @param kek the ring's KEK when the key was wrapped. It must still be the ring's KEK
  record Rotate(
      CreatedAt createdAt,
      Purpose purpose,
      WrappedKey key,
      Optional<Registration> proposer,
      KekId kek)
      implements KeyChange {
    /// The encoding has a byte for the kind of rotation. This is its only valid value.
    private static final int KIND = 1;

    public Rotate {
      checkArgument(!key.wrapped().isEmpty(), "A rotation needs a wrapped key.");
      checkArgument(
          proposer.isPresent() == (purpose == Purpose.RAFT),
          "A rotation must register its proposer if, and only if, it adds a raft key.");
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      DekId id = key.id();
      Optional<KeyRing> ring = KeyRing.storedIn(tx);
      if (ring.isEmpty()) {
        return Refusal.of(RefusalCode.NOT_BOOTSTRAPPED);
      }
      KeyRing existing = ring.get();
      if (!kek.equals(existing.currentKek())) {
        return Refusal.of(RefusalCode.KEK_CHANGED);
      }
      RingKey added = new RingKey(key, purpose, createdAt, tx.newRevision());
      Optional<RingKey> conflict = existing.conflictWith(added);
      if (conflict.isPresent()) {
        return conflictRefusal(conflict.get(), added);
      }
      // The id is not in the ring, but it may be that of a retired key.
      if (KeyTable.isTaken(tx, id)) {
        return Refusal.of(RefusalCode.KEY_ID_IN_USE, id.value());
      }
      if (existing.isFull()) {
        return Refusal.of(RefusalCode.KEY_RING_FULL, existing.keys().size());
      }
      KeyTable.put(tx, existing.rotatedTo(added));
      return registerWriters(tx, id, proposer.stream().toList());
    }

    @Override
    public void writeTo(ByteWriter out) {
      KeyChangeCodec.writeHeader(out, Opcode.ROTATE, createdAt).u8(KIND);
      out.u32(key.id().value()).u8(purpose.code()).blob(key.wrapped().bytes());
      proposer.ifPresent(writer -> writer.writeTo(out));
      kek.writeTo(out);
    }

    public static Rotate read(ByteReader in) {
      CreatedAt createdAt = KeyChangeCodec.readHeader(in);
      int kind = in.u8("kind");
      in.require(kind == KIND, CoreError.ENTRY_SUBTAG_UNKNOWN, "Unknown kind %02x.", kind);
      DekId id = DekId.read(in);
      Purpose purpose = Purpose.ofCode(in.u8("purpose"));
      WrappedKey key = new WrappedKey(id, new WrappedDek(in.blob("wrapped")));
      Optional<Registration> proposer =
          purpose == Purpose.RAFT ? Optional.of(Registration.read(in)) : Optional.empty();
      return new Rotate(createdAt, purpose, key, proposer, KekId.read(in));
    }

    @Override
    public Optional<RingKey> addedRaftKey() {
      return purpose == Purpose.RAFT ? unappliedKey(key, purpose, createdAt) : Optional.empty();
    }
  }

  /// Rotates only if `replacing` is still active, so two leaders cannot both replace it.
  record AutoRotate(DekId replacing, Rotate rotation) implements KeyChange {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<DekId> active =
          KeyRing.storedIn(tx).map(ring -> ring.active(rotation.purpose()).id());
      return active.equals(Optional.of(replacing))
          ? rotation.decide(tx)
          : Refusal.of(RefusalCode.KEY_ALREADY_ROTATED, replacing.value());
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, Opcode.AUTO_ROTATE).u32(replacing.value());
      rotation.writeTo(out);
    }

    public static AutoRotate read(ByteReader in) {
      DekId replacing = DekId.read(CommandHeader.requireCurrentFormat(in));
      in.require(in.u8("opcode") == Opcode.ROTATE.code(), "Expected a rotation.");
      return new AutoRotate(replacing, Rotate.read(in));
    }

    @Override
    public Optional<RingKey> addedRaftKey() {
      return rotation.addedRaftKey();
    }
  }

  /// Sets how old an active key may become before the leader replaces it.
  ///
  /// @param period in milliseconds; 0 turns the schedule off
  record ScheduleRotation(long period) implements KeyChange {
    public static final long MIN_PERIOD_MILLIS = TimeUnit.HOURS.toMillis(1);

    public ScheduleRotation {
      checkArgument(
          period == 0 || period >= MIN_PERIOD_MILLIS,
          "The rotation period must be at least an hour.");
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      KeyTable.putRotationPeriod(tx, period);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, Opcode.SCHEDULE_ROTATION).u64(period);
    }

    public static ScheduleRotation read(ByteReader in) {
      return new ScheduleRotation(CommandHeader.requireCurrentFormat(in).u64("period_ms"));
    }
  }

  /// Removes a key from the ring for good, unless it is active. The proposer must first check that
  /// no member's log or snapshot needs the key, because a command cannot read those files.
  record Retire(DekId key) implements KeyChange {
    /// Idempotent. The key's writers stay in the registry, as a record of the nonces it has used.
    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<KeyRing> ring = KeyRing.storedIn(tx).filter(it -> it.find(key).isPresent());
      if (ring.isEmpty()) {
        return KeyTable.isRetired(tx, key)
            ? tx.done()
            : Refusal.of(RefusalCode.KEY_NOT_IN_RING, key.value());
      }
      if (key.equals(ring.get().activeStorage())) {
        return Refusal.of(RefusalCode.STORAGE_KEY_ACTIVE, key.value());
      }
      if (key.equals(ring.get().activeRaft())) {
        return Refusal.of(RefusalCode.RAFT_KEY_ACTIVE, key.value());
      }
      KeyTable.put(tx, ring.get().without(key));
      KeyTable.markRetired(tx, key);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, Opcode.RETIRE).u32(key.value());
    }

    public static Retire read(ByteReader in) {
      return new Retire(DekId.read(CommandHeader.requireCurrentFormat(in)));
    }
  }

  /// Describes a key whose command has not been applied yet. Empty if it has no wrapped bytes.
  private static Optional<RingKey> unappliedKey(
      WrappedKey key, Purpose purpose, CreatedAt createdAt) {
    long unknownRevision = 0;
    return key.wrapped().isEmpty()
        ? Optional.empty()
        : Optional.of(new RingKey(key, purpose, createdAt, unknownRevision));
  }

  /// Registers a command's writers, and refuses any that are not under the raft key that it adds.
  private static StoredResult registerWriters(
      CommandTransaction tx, DekId added, List<Registration> writers) {
    for (Registration writer : writers) {
      StoredResult result =
          added.equals(writer.dek())
              ? new Register(writer).decide(tx)
              : Refusal.of(
                  RefusalCode.WRITER_KEY_NOT_ADDED, writer.node().bits(), writer.dek().value());
      if (result instanceof Refusal) {
        return result;
      }
    }
    return tx.done();
  }

  private static Refusal conflictRefusal(RingKey existing, RingKey proposed) {
    return existing.id().equals(proposed.id())
        ? Refusal.of(RefusalCode.KEY_ID_IN_USE, proposed.id().value())
        : Refusal.of(RefusalCode.KEY_BYTES_IN_USE, proposed.id().value(), existing.id().value());
  }
}
