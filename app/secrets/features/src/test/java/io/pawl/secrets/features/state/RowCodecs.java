// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.domain.arbitrary.KeyFixtures.key;
import static io.pawl.secrets.features.TestFeatures.CATALOG;

import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.RecordedSchema;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.StoredRow;
import io.pawl.domain.registry.StoredRowCodec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.SecretId;
import io.pawl.secrets.features.approle.state.SecretIdCodec;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.kv.state.ChangeTable;
import io.pawl.secrets.features.kv.state.ValueCodec;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.features.login.state.LoginCodec;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.transit.state.TransitCodec;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitVersion;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountCodec;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyCodec;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenCodec;
import java.util.Optional;
import java.util.stream.Stream;

/** Round-trips a row through the codec of its table. */
public final class RowCodecs {
  /** The opcode, version, kind and count, after which a command has the group as it is stored. */
  private static final int GROUP_PUT_HEADER = 4;

  private RowCodecs() {}

  /** Decodes {@code row} as if it were stored under {@code key}, and encodes the result. */
  public static Bytes reencode(Bytes key, Bytes row) {
    TableSpec table = CATALOG.slices().tableOf(key).orElseThrow();
    Object decoded = table.decode(key, row);
    ByteWriter out = new ByteWriter();
    return switch (table.name()) {
      case "!encryption" ->
          decoded instanceof KeyRing ring
              ? KeyRingCodec.encode(ring)
              : StoredRowCodec.encodeValue(((StoredRow) decoded).row());
      case "!value" -> ValueCodec.encode(((ValueTable.Listed) decoded).history());
      case "!change" -> ValueCodec.encode(((ChangeTable.ChangeSet) decoded).values());
      case "!mount" ->
          ((Optional<?>) decoded)
              .map(mount -> MountCodec.write(out, (Mount) mount))
              .orElse(out)
              .toBytes();
      case "!policy" -> PolicyCodec.write(out, (Policy) decoded).toBytes();
      case "!role" -> LoginCodec.write(out, (Role) decoded).toBytes();
      case "!login-config" -> LoginCodec.write(out, (LoginConfig) decoded).toBytes();
      case "!secret-id" -> SecretIdCodec.write(out, (SecretId) decoded).toBytes();
      case "!group" -> SignOnFixtures.put((Group) decoded).encode().suffix(GROUP_PUT_HEADER);
      case "!token" -> TokenCodec.write(out, (Token) decoded).toBytes();
      case "!transit-key" -> TransitCodec.encode((TransitKey) decoded);
      case "!transit-version" -> TransitCodec.encode((TransitVersion) decoded);
      case "!result" -> StoredResult.decode(row, codes()).orElseThrow().encode();
      case "!applied" -> {
        LogPosition position = (LogPosition) decoded;
        AppliedEntry entry = State.readLastApplied(row);
        out.u64(position.term()).u64(position.index()).u64(entry.digest());
        yield (entry.lineage() == 0 ? out : out.u64(entry.lineage())).toBytes();
      }
      default -> decoded instanceof Long number ? Rows.u64(number) : row;
    };
  }

  static Stream<RefusalCode> codes() {
    return CATALOG.slices().implementing(Slice.class).stream()
        .flatMap(slice -> RecordedSchema.of(slice, CATALOG.slices()).refusals().stream());
  }
}
