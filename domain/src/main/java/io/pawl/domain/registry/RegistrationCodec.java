// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.Registration;

/**
 * Encodes the registration in a command. Members write format version 2 and read both versions. The
 * incarnation exists only in version 2.
 *
 * <pre>
 * 03 register   version u8 | writer
 *    writer     dek_id u32 | node_id u64 | epoch u16 | [incarnation 16]
 * </pre>
 */
public final class RegistrationCodec {
  private RegistrationCodec() {}

  static int version(Registration writer) {
    return writer.incarnation() instanceof Incarnation.Present ? 2 : 1;
  }

  public static void write(ByteWriter out, Registration writer, int version) {
    checkArgument(
        version(writer) == version, "%s cannot be encoded in version %s.", writer, version);
    out.u32(writer.dek().value()).u64(writer.node().bits()).u16(writer.epoch().value());
    if (writer.incarnation() instanceof Incarnation.Present incarnation) {
      out.u64(incarnation.high()).u64(incarnation.low());
    }
  }

  public static Registration read(ByteReader in, int version) {
    DekId dek = DekId.read(in);
    long node = in.u64("node_id");
    in.require(
        !NodeId.isReserved(node), CoreError.NODE_ID_RESERVED, "The registration uses node id 0.");
    return new Registration(
        dek,
        new NodeId(node),
        new LocalEpoch(in.u16("epoch")),
        version == 1
            ? Incarnation.ABSENT
            : new Incarnation.Present(in.u64("incarnation"), in.u64("incarnation")));
  }
}
