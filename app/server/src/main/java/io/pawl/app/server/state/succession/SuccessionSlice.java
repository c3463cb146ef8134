// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state.succession;

import io.pawl.app.server.state.Rules;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * What Pawl 1.1 recorded when it restored a backup by handing over to a new cluster. This release
 * proposes none of it, but must still apply such logs.
 *
 * <pre>
 * "!restore-fence" u64, the revision that last abandoned a restore
 * "!predecessors"  count u8 | each: cluster_id 16 | count u16 | nodes
 * "!successor"     cluster_id 16 | member_len u16 | first_member
 * </pre>
 */
public final class SuccessionSlice implements Slice, Rules.Owner {
  static final Bytes FENCE = Bytes.utf8("!restore-fence");
  static final Bytes PREDECESSORS = Bytes.utf8("!predecessors");
  static final Bytes SUCCESSOR = Bytes.utf8("!successor");

  /** Present once the cluster has handed over, and serves no client. */
  public static Optional<Successor> successor(State state) {
    return state.get(SUCCESSOR, Successor::read);
  }

  /** The id that the cluster had before its first handover, by which clients know it. */
  public static Optional<ClusterId> originalCluster(State state) {
    return state.get(PREDECESSORS, Predecessors::read).flatMap(Predecessors::original);
  }

  @Override
  public List<Bytes> rulePrefixes() {
    return List.of(FENCE);
  }

  @Override
  public void declare(Schema schema) {
    schema.command(Succession.OPCODE, Succession::read);
    schema.tables(
        Table.Content.CLUSTER,
        List.of(
            Table.ofNumbers(FENCE),
            Table.of(PREDECESSORS, Predecessors::read),
            Table.of(SUCCESSOR, Successor::read)));
  }

  /** Clears the succession, so that the original cluster's members do not join a restored copy. */
  @Override
  public void restore(Transaction tx) {
    tx.removeCommitted(PREDECESSORS);
    tx.removeCommitted(SUCCESSOR);
  }
}
