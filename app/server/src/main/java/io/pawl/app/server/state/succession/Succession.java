// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state.succession;

import io.pawl.app.server.state.Rules;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.row.Rows;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/**
 * A step with which Pawl 1.1 replaced a running cluster with a restored one.
 *
 * <pre>
 * command   opcode u8 = 1a | version u8 = 2 | change
 * change    hand_over 1  cluster_id 16 | member_len u16 | first_member
 *           take_over 2  count u8 | each: cluster_id 16 | count u16 | nodes
 *           abandon 3
 * </pre>
 */
public sealed interface Succession extends Command {
  int OPCODE = 0x1a;

  @Override
  default ClusterVersion since() {
    return ClusterVersion.V2;
  }

  /**
   * The commit point of a restore. No client's guard holds afterwards, which also rules out a
   * second handover.
   */
  record HandOver(Successor successor) implements Succession {
    @Override
    public StoredResult decide(Transaction tx) {
      tx.put(SuccessionSlice.SUCCESSOR, successor.writeTo(new ByteWriter()).toBytes());
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      successor.writeTo(CommandHeader.write(out, OPCODE).u8(1));
    }
  }

  /** Tells the members of these clusters to give up their data. It must follow the handover. */
  record TakeOver(Predecessors predecessors) implements Succession {
    @Override
    public StoredResult decide(Transaction tx) {
      tx.put(SuccessionSlice.PREDECESSORS, predecessors.writeTo(new ByteWriter()).toBytes());
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      predecessors.writeTo(CommandHeader.write(out, OPCODE).u8(2));
    }
  }

  /**
   * Invalidates the guard of every handover that is still in flight, however long it is delayed.
   */
  record Abandon() implements Succession {
    @Override
    public StoredResult decide(Transaction tx) {
      tx.put(SuccessionSlice.FENCE, Rows.u64(tx.newRevision()));
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(3);
    }
  }

  static Succession read(ByteReader in) {
    CommandHeader.requireVersion2(in);
    int kind = in.u8("kind");
    return switch (kind) {
      case 1 -> new HandOver(Successor.read(in));
      case 2 -> new TakeOver(Predecessors.read(in));
      case 3 -> new Abandon();
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown succession %s.", kind);
    };
  }
}
