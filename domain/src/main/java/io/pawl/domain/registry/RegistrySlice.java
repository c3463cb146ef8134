// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static io.pawl.domain.machine.CommandHeader.requireCurrentFormat;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.registry.KeyChange.AutoRotate;
import io.pawl.domain.registry.KeyChange.Bootstrap;
import io.pawl.domain.registry.KeyChange.Retire;
import io.pawl.domain.registry.KeyChange.Rewrap;
import io.pawl.domain.registry.KeyChange.Rotate;
import io.pawl.domain.registry.KeyChange.ScheduleRotation;
import io.pawl.domain.row.TableSpec;
import io.pawl.domain.wire.ByteReader;
import java.util.stream.Stream;

/** The writer registry and the key ring. Every encrypted state machine needs this slice. */
public final class RegistrySlice implements Slice {
  @Override
  public void declare(Schema schema) {
    schema.command(Register.OPCODE, Register::read);
    schema.command(Bootstrap.OPCODE, in -> readBootstrap(in, ClusterVersion.INITIAL));
    schema.command(Bootstrap.OPCODE_WITH_VERSION, RegistrySlice::readBootstrapWithVersion);
    schema.command(Rotate.OPCODE, RegistrySlice::readRotateOrRewrap);
    schema.command(
        Retire.OPCODE, in -> new Retire(RegistryCodec.readDekId(requireCurrentFormat(in))));
    schema.command(
        ScheduleRotation.OPCODE,
        in -> new ScheduleRotation(requireCurrentFormat(in).u64("period_ms")));
    schema.command(
        AutoRotate.OPCODE,
        in -> new AutoRotate(RegistryCodec.readDekId(requireCurrentFormat(in)), readRotation(in)));
    schema.tables(TableSpec.Content.CLUSTER, KeyTable.tables());
    schema.tables(TableSpec.Content.CLUSTER, WriterTable.tables());
  }

  private static Bootstrap readBootstrapWithVersion(ByteReader in) {
    ClusterVersion first = ClusterVersion.read(in);
    in.require(first.isAfter(ClusterVersion.INITIAL), "The cluster version must be at least 2.");
    return readBootstrap(in, first);
  }

  private static Bootstrap readBootstrap(ByteReader in, ClusterVersion clusterVersion) {
    int version = CommandHeader.readVersion(in);
    return new Bootstrap(
        RegistryCodec.readCreatedAt(in, version),
        RegistryCodec.readKey(in),
        RegistryCodec.readKey(in),
        in.list(in.u32("count"), each -> RegistryCodec.readWriter(each, version)),
        clusterVersion);
  }

  private static Rotate readRotation(ByteReader in) {
    if (in.u8("opcode") == Rotate.OPCODE && readRotateOrRewrap(in) instanceof Rotate rotation) {
      return rotation;
    }
    throw CoreError.ENTRY_MALFORMED.fault("Expected a rotation.");
  }

  private static Command readRotateOrRewrap(ByteReader in) {
    int version = CommandHeader.readVersion(in);
    CreatedAt createdAt = RegistryCodec.readCreatedAt(in, version);
    int subtag = in.u8("kind");
    if (subtag == Rewrap.SUBTAG && createdAt instanceof CreatedAt.Recorded recorded) {
      return new Rewrap(recorded, in.list(in.u32("count"), RegistryCodec::readKey));
    }
    Rotate.Kind kind =
        Stream.of(Rotate.Kind.values())
            .filter(candidate -> candidate.subtag == subtag)
            .findFirst()
            .orElseThrow(() -> CoreError.ENTRY_SUBTAG_UNKNOWN.fault("Unknown kind %02x.", subtag));
    DekId id = RegistryCodec.readDekId(in);
    Purpose purpose = Purpose.ofCode(in.u8("purpose"));
    WrappedKey key = new WrappedKey(id, new WrappedDek(in.blob("wrapped")));
    return new Rotate(createdAt, kind, purpose, key, RegistryCodec.readWriter(in, version));
  }
}
