// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.commit;

import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/// A transaction's request for a *turn*: a short time in which the transactions that would conflict
/// with it wait. A transaction makes a claim when its commits keep being refused for conflicts.
///
/// A claim changes no row, and the [Commit] rule ignores it. It goes through the log only so that
/// all members see the claims in the same order. Each member then holds back those of its own
/// transactions that would conflict with an earlier claim. A claim that is lost or ignored
/// therefore affects only fairness.
///
/// ```
/// 25 claim      version u8 = 2 | id u64 | node u64 | turn_millis u32 | reads | writes
/// ```
///
/// @param id a random number, which the transaction's commit repeats to end the turn
/// @param node the [id][NodeId#bits] of the node on which the transaction runs
/// @param turnMillis how long others wait for that commit, once the turn has begun
/// @param reads what the transaction's last run has read
/// @param writes what that run has written
public record Claim(long id, long node, long turnMillis, Footprint reads, Footprint writes)
    implements Confidential {
  /// Whether this transaction writes something that another reads, or the other way around.
  public boolean conflictsWith(Footprint otherReads, Footprint otherWrites) {
    return writes.intersects(otherReads) || reads.intersects(otherWrites);
  }

  @Override
  public StoredResult decide(CommandTransaction tx) {
    return tx.done();
  }

  @Override
  public void writeTo(ByteWriter out) {
    CommandHeader.write(out, Opcode.CLAIM).u64(id).u64(node).u32(turnMillis);
    reads.writeTo(out);
    writes.writeTo(out);
  }

  public static Claim read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    return new Claim(
        in.u64("id"),
        in.u64("node"),
        in.u32("turn_millis"),
        Footprint.read(in),
        Footprint.read(in));
  }

  /// A claim is admitted whenever a removal would be, because its transaction may be removing rows
  /// to end a shortage of disk space.
  @Override
  public Priority priority() {
    return Priority.REMOVAL;
  }
}
