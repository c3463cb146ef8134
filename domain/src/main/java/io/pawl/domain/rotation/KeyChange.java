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

/** Adds or removes keys of the key ring. {@link KeyChangeCodec} describes the encoding. */
public sealed interface KeyChange extends Command {
  /** The raft key that this command would add, with 0 as a placeholder for its revision. */
  default Optional<RingKey> addedRaftKey() {
    return Optional.empty();
  }

  /**
   * Adds the initial storage and Raft keys.
   *
   * @param cohort the writers to register under these keys. Members leave it empty, and register
   *     when they first encrypt
   * @param clusterVersion the version at which a new cluster starts. A restore ignores it
   * @param kek the KEK that has wrapped both keys. Empty before cluster version 6
   */
  record Bootstrap(
      CreatedAt createdAt,
      WrappedKey storage,
      WrappedKey raft,
      List<Registration> cohort,
      ClusterVersion clusterVersion,
      Optional<KekId> kek)
      implements KeyChange {
    static final int MAX_COHORT_SIZE = 16_384;

    public Bootstrap {
      cohort = List.copyOf(cohort);
      checkArgument(
          cohort.size() <= MAX_COHORT_SIZE,
          "A cohort must not exceed %s writers.",
          MAX_COHORT_SIZE);
      checkArgument(
          kek.isEmpty() || clusterVersion.isAtLeast(ClusterVersion.V6),
          "Cluster version %s does not record the KEK.",
          clusterVersion);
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
        return conflict(storageKey, raftKey);
      }
      KeyTable.put(
          tx, KeyRing.initial(storageKey, raftKey).withKek(kek.map(KekHistory::startingWith)));
      tx.raiseClusterVersion(clusterVersion);
      return register(tx, List.of(storage.id(), raft.id()), cohort);
    }

    @Override
    public void writeTo(ByteWriter out) {
      KeyChangeCodec.writeKek(out, kek);
      if (clusterVersion.equals(ClusterVersion.INITIAL)) {
        out.u8(Opcode.BOOTSTRAP.code());
      } else {
        clusterVersion.writeTo(out.u8(Opcode.BOOTSTRAP_AT_VERSION.code()));
      }
      KeyChangeCodec.writeHeader(out, createdAt);
      KeyChangeCodec.write(out, storage);
      KeyChangeCodec.write(out, raft);
      out.u32(cohort.size());
      cohort.forEach(writer -> writer.writeTo(out));
    }

    public static Bootstrap read(ByteReader in) {
      return read(in, ClusterVersion.INITIAL, Optional.empty());
    }

    public static Bootstrap readAtVersion(ByteReader in) {
      return readAtVersion(in, Optional.empty());
    }

    private static Bootstrap readAtVersion(ByteReader in, Optional<KekId> kek) {
      ClusterVersion first = ClusterVersion.read(in);
      in.require(first.isAfter(ClusterVersion.INITIAL), "The cluster version must be at least 2.");
      return read(in, first, kek);
    }

    private static Bootstrap read(
        ByteReader in, ClusterVersion clusterVersion, Optional<KekId> kek) {
      return new Bootstrap(
          KeyChangeCodec.readHeader(in),
          KeyChangeCodec.readKey(in),
          KeyChangeCodec.readKey(in),
          in.list(in.u32("count"), Registration::read),
          clusterVersion,
          kek);
    }

    @Override
    public Priority priority() {
      return Priority.ESSENTIAL;
    }

    @Override
    public Optional<RingKey> addedRaftKey() {
      return raft.wrapped().isEmpty()
          ? Optional.empty()
          : Optional.of(new RingKey(raft, Purpose.RAFT, createdAt, 0));
    }
  }

  /**
   * Adds a key, activates it for its purpose, and registers the member that generated it.
   *
   * @param kek the ring's KEK when the key was wrapped. Empty if the ring did not name one
   */
  record Rotate(
      CreatedAt createdAt,
      Purpose purpose,
      WrappedKey key,
      Registration proposer,
      Optional<KekId> kek)
      implements KeyChange {
    static final int SUBTAG = 1;

    public Rotate {
      checkArgument(!key.wrapped().isEmpty(), "A rotation needs a wrapped key.");
    }

    @Override
    public ClusterVersion since() {
      return kek.isPresent() ? ClusterVersion.V6 : ClusterVersion.MINIMUM;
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
        return conflict(conflict.get(), added);
      }
      if (KeyTable.isTaken(tx, id)) {
        return Refusal.of(RefusalCode.KEY_ID_IN_USE, id.value());
      }
      if (existing.isFull()) {
        return Refusal.of(RefusalCode.KEY_RING_FULL, existing.keys().size());
      }
      KeyTable.put(tx, existing.rotatedTo(added));
      return register(tx, List.of(id), List.of(proposer));
    }

    @Override
    public void writeTo(ByteWriter out) {
      KeyChangeCodec.writeKek(out, kek);
      KeyChangeCodec.writeHeader(out.u8(Opcode.ROTATE_OR_REWRAP.code()), createdAt);
      out.u8(SUBTAG).u32(key.id().value()).u8(purpose.code()).blob(key.wrapped().bytes());
      proposer.writeTo(out);
    }

    @Override
    public Optional<RingKey> addedRaftKey() {
      return purpose == Purpose.RAFT
          ? Optional.of(new RingKey(key, purpose, createdAt, 0))
          : Optional.empty();
    }
  }

  /** Rotates only if {@code replacing} is still active, so two leaders cannot both replace it. */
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
      rotation.writeTo(CommandHeader.write(out, Opcode.AUTO_ROTATE).u32(replacing.value()));
    }

    public static AutoRotate read(ByteReader in) {
      DekId replacing = DekId.read(CommandHeader.requireCurrentFormat(in));
      int opcode = in.u8("opcode");
      if (opcode == Opcode.UNDER_KEK.code() && readUnderKek(in) instanceof Rotate rotation) {
        return new AutoRotate(replacing, rotation);
      }
      if (opcode == Opcode.ROTATE_OR_REWRAP.code()
          && readRotateOrRewrap(in) instanceof Rotate rotation) {
        return new AutoRotate(replacing, rotation);
      }
      throw CoreError.ENTRY_MALFORMED.fault("Expected a rotation.");
    }

    @Override
    public Optional<RingKey> addedRaftKey() {
      return rotation.addedRaftKey();
    }

    @Override
    public ClusterVersion since() {
      return rotation.since();
    }
  }

  /**
   * Sets how old an active key may become before the leader replaces it.
   *
   * @param period in milliseconds; 0 turns the schedule off
   */
  record ScheduleRotation(long period) implements KeyChange {
    public static final long MIN_PERIOD = TimeUnit.HOURS.toMillis(1);

    public ScheduleRotation {
      checkArgument(
          period == 0 || period >= MIN_PERIOD, "The rotation period must be at least an hour.");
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

  /**
   * Removes a key from the ring for good, unless it is active or encrypts stored data. The proposer
   * must first check that no member's log needs the key, because a command cannot read the logs.
   */
  record Retire(DekId key) implements KeyChange {
    /**
     * Idempotent. The key's writers stay in the registry, as a record of the nonces it has used.
     */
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
      long ciphertexts = KeyTable.ciphertextsUnder(tx, key);
      if (ciphertexts > 0) {
        return Refusal.of(RefusalCode.KEY_HAS_CIPHERTEXTS, key.value(), ciphertexts);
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

  /** Reads a rotation that does not name its KEK, or a rewrap. The two share an opcode. */
  static Command readRotateOrRewrap(ByteReader in) {
    return readRotateOrRewrap(in, Optional.empty());
  }

  private static Command readRotateOrRewrap(ByteReader in, Optional<KekId> kek) {
    CreatedAt createdAt = KeyChangeCodec.readHeader(in);
    int subtag = in.u8("kind");
    if (subtag == KekChange.Rewrap.SUBTAG) {
      return new KekChange.Rewrap(createdAt, in.list(in.u32("count"), KeyChangeCodec::readKey));
    }
    in.require(
        subtag == Rotate.SUBTAG, CoreError.ENTRY_SUBTAG_UNKNOWN, "Unknown kind %02x.", subtag);
    DekId id = DekId.read(in);
    Purpose purpose = Purpose.ofCode(in.u8("purpose"));
    WrappedKey key = new WrappedKey(id, new WrappedDek(in.blob("wrapped")));
    return new Rotate(createdAt, purpose, key, Registration.read(in), kek);
  }

  /** Reads a bootstrap or a rotation that names its KEK. */
  static KeyChange readUnderKek(ByteReader in) {
    Optional<KekId> kek = Optional.of(KekId.read(CommandHeader.requireCurrentFormat(in)));
    int opcode = in.u8("opcode");
    if (opcode == Opcode.BOOTSTRAP_AT_VERSION.code()) {
      return Bootstrap.readAtVersion(in, kek);
    }
    if (opcode == Opcode.ROTATE_OR_REWRAP.code()
        && readRotateOrRewrap(in, kek) instanceof Rotate rotation) {
      return rotation;
    }
    throw CoreError.ENTRY_MALFORMED.fault("Expected a bootstrap or a rotation.");
  }

  /** Registers a command's writers, and refuses any under a key that the command does not add. */
  private static StoredResult register(
      CommandTransaction tx, List<DekId> added, List<Registration> writers) {
    for (Registration writer : writers) {
      StoredResult result =
          added.contains(writer.dek())
              ? new Register(writer).decide(tx)
              : Refusal.of(
                  RefusalCode.WRITER_KEY_NOT_ADDED, writer.node().bits(), writer.dek().value());
      if (result instanceof Refusal) {
        return result;
      }
    }
    return tx.done();
  }

  private static Refusal conflict(RingKey existing, RingKey proposed) {
    return existing.id().equals(proposed.id())
        ? Refusal.of(RefusalCode.KEY_ID_IN_USE, proposed.id().value())
        : Refusal.of(RefusalCode.KEY_BYTES_IN_USE, proposed.id().value(), existing.id().value());
  }
}
