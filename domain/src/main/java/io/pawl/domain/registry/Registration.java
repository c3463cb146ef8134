// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/// A process's request to use an epoch under a data encryption key (DEK). In the log, it is encoded
/// as:
///
/// ```
/// writer        dek_id u32 | node_id u64 | epoch u16 | incarnation 16
/// ```
public record Registration(DekId dek, NodeId node, LocalEpoch epoch, Incarnation incarnation) {

  public WriterKey rowKey() {
    return new WriterKey(dek, node.slot());
  }

  public static Registration read(ByteReader in) {
    return new Registration(
        DekId.read(in),
        new NodeId(in.u64("node_id")),
        new LocalEpoch(in.u16("epoch")),
        Incarnation.read(in));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return incarnation.writeTo(out.u32(dek.value()).u64(node.bits()).u16(epoch.value()));
  }

  @Override
  public String toString() {
    return "node %s under key %s, epoch %s, incarnation %s"
        .formatted(node, dek, epoch, incarnation);
  }
}
