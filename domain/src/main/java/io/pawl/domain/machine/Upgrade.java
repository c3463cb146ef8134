// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.List;

/// Raises the cluster version, unless it is that high already.
///
/// ```
/// 16 upgrade   version u8 = 2 | cluster_version u16 | members, each: id_len u16 | id
/// ```
///
/// @param members the ids of the members that support the target. The state does not know the
///   membership, so it is the leader that checks them, before it appends the command
public record Upgrade(ClusterVersion target, List<String> members) implements Command {
  public Upgrade {
    members = List.copyOf(members);
  }

  @Override
  public StoredResult decide(CommandTransaction tx) {
    tx.raiseClusterVersion(target);
    return tx.done();
  }

  @Override
  public void writeTo(ByteWriter out) {
    target.writeTo(CommandHeader.write(out, Opcode.UPGRADE));
    members.forEach(out::string);
  }

  public static Upgrade read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    return new Upgrade(ClusterVersion.read(in), in.listToEnd(each -> each.string("id")));
  }
}
