// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import static io.pawl.domain.machine.CommandHeader.requireCurrentFormat;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.KeyOwner;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.rotation.KekChange.Rewrap;
import io.pawl.domain.rotation.KeyChange.AutoRotate;
import io.pawl.domain.rotation.KeyChange.Bootstrap;
import io.pawl.domain.rotation.KeyChange.Retire;
import io.pawl.domain.rotation.KeyChange.Rotate;
import io.pawl.domain.rotation.KeyChange.ScheduleRotation;
import io.pawl.domain.wire.ByteReader;
import java.util.Optional;

/** The key ring. Every encrypted state machine needs this slice, and the {@link RegistrySlice}. */
public final class KeyRingSlice implements Slice, KeyOwner {
  @Override
  public void declare(Schema schema) {
    schema.command(
        Bootstrap.OPCODE, in -> readBootstrap(in, ClusterVersion.INITIAL, Optional.empty()));
    schema.command(
        Bootstrap.OPCODE_WITH_VERSION, in -> readBootstrapWithVersion(in, Optional.empty()));
    schema.command(Rotate.OPCODE, in -> readRotateOrRewrap(in, Optional.empty()));
    schema.command(Retire.OPCODE, in -> new Retire(DekId.read(requireCurrentFormat(in))));
    schema.command(
        ScheduleRotation.OPCODE,
        in -> new ScheduleRotation(requireCurrentFormat(in).u64("period_ms")));
    schema.command(
        AutoRotate.OPCODE,
        in -> new AutoRotate(DekId.read(requireCurrentFormat(in)), readRotation(in)));
    schema.command(KeyChangeCodec.UNDER_KEK, KeyRingSlice::readUnderKek);
    schema.command(KekChange.Replace.OPCODE, KeyRingSlice::readReplace);
    schema.command(
        KekChange.Release.OPCODE,
        in -> new KekChange.Release(KekId.read(requireCurrentFormat(in))));
    schema.tables(TableSpec.Content.CLUSTER, KeyTable.tables());
  }

  @Override
  public boolean hasKey(State state, DekId id) {
    return KeyTable.get(state, id).isPresent();
  }

  /**
   * A key that was restored from a backup may only decrypt. The backup does not record the epochs
   * that were used after it was taken, so encrypting could repeat a nonce.
   */
  @Override
  public boolean acceptsWriters(State state, DekId id) {
    return KeyTable.get(state, id).filter(key -> key.origin().isEmpty()).isPresent();
  }

  /** The ring needs no list of its writers, because it never removes them from the registry. */
  @Override
  public void writerAdded(CommandTransaction tx, WriterKey writer) {}

  private static KeyChange readUnderKek(ByteReader in) {
    Optional<KekId> kek = Optional.of(KekId.read(requireCurrentFormat(in)));
    int opcode = in.u8("opcode");
    if (opcode == Bootstrap.OPCODE_WITH_VERSION) {
      return readBootstrapWithVersion(in, kek);
    }
    if (opcode == Rotate.OPCODE && readRotateOrRewrap(in, kek) instanceof Rotate rotation) {
      return rotation;
    }
    throw CoreError.ENTRY_MALFORMED.fault("Expected a bootstrap or a rotation.");
  }

  private static KekChange.Replace readReplace(ByteReader in) {
    KekId from = KekId.read(requireCurrentFormat(in));
    KekId to = KekId.read(in);
    if (in.u8("opcode") == Rotate.OPCODE
        && readRotateOrRewrap(in, Optional.empty()) instanceof Rewrap rewrap) {
      return new KekChange.Replace(from, to, rewrap);
    }
    throw CoreError.ENTRY_MALFORMED.fault("Expected a rewrap.");
  }

  private static Bootstrap readBootstrapWithVersion(ByteReader in, Optional<KekId> kek) {
    ClusterVersion first = ClusterVersion.read(in);
    in.require(first.isAfter(ClusterVersion.INITIAL), "The cluster version must be at least 2.");
    return readBootstrap(in, first, kek);
  }

  private static Bootstrap readBootstrap(
      ByteReader in, ClusterVersion clusterVersion, Optional<KekId> kek) {

    return new Bootstrap(
        KeyChangeCodec.readHeader(in),
        KeyChangeCodec.readKey(in),
        KeyChangeCodec.readKey(in),
        in.list(in.u32("count"), Registration::read),
        clusterVersion,
        kek);
  }

  private static Rotate readRotation(ByteReader in) {
    int opcode = in.u8("opcode");
    if (opcode == KeyChangeCodec.UNDER_KEK && readUnderKek(in) instanceof Rotate rotation) {
      return rotation;
    }
    if (opcode == Rotate.OPCODE
        && readRotateOrRewrap(in, Optional.empty()) instanceof Rotate rotation) {
      return rotation;
    }
    throw CoreError.ENTRY_MALFORMED.fault("Expected a rotation.");
  }

  private static Command readRotateOrRewrap(ByteReader in, Optional<KekId> kek) {
    CreatedAt createdAt = KeyChangeCodec.readHeader(in);
    int subtag = in.u8("kind");
    if (subtag == Rewrap.SUBTAG) {
      return new Rewrap(createdAt, in.list(in.u32("count"), KeyChangeCodec::readKey));
    }
    in.require(
        subtag == Rotate.SUBTAG, CoreError.ENTRY_SUBTAG_UNKNOWN, "Unknown kind %02x.", subtag);
    DekId id = DekId.read(in);
    Purpose purpose = Purpose.ofCode(in.u8("purpose"));
    WrappedKey key = new WrappedKey(id, new WrappedDek(in.blob("wrapped")));
    return new Rotate(createdAt, purpose, key, Registration.read(in), kek);
  }
}
