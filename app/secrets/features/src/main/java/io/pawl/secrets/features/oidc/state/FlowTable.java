// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.TableEdits;
import java.util.List;

/**
 * The flows that have issued a token, until they expire. A flow that is under way has no row.
 *
 * <pre>
 * "!oidc-flow|" expires_at_ms u64 | random 16   empty
 * "!oidc-bytes"                                 u64, the size of these rows
 * </pre>
 */
public final class FlowTable {
  /** Room for almost two million flows. */
  static final long MAX_BYTES = 64L << 20;

  private static final Bytes FLOWS = Bytes.utf8("!oidc-flow|");
  private static final Bytes SIZE = Bytes.utf8("!oidc-bytes");

  private FlowTable() {}

  static List<TableSpec> tables() {
    return List.of(new TableSpec(FLOWS, FlowTable::decode), TableSpec.ofNumbers(SIZE));
  }

  public static boolean contains(State state, FlowId flow) {
    return state.get(key(flow)).isPresent();
  }

  /** The flows that expire first. */
  static List<FlowId> oldest(State state, int limit) {
    return state.page(FLOWS, FLOWS, limit, FlowTable::decode).items();
  }

  static long bytes(State state) {
    return state.counter(SIZE);
  }

  static void add(CommandTransaction tx, FlowId flow) {
    TableEdits.putCounted(tx, key(flow), Bytes.EMPTY, SIZE);
  }

  static void remove(CommandTransaction tx, FlowId flow) {
    TableEdits.removeCounted(tx, key(flow), SIZE);
  }

  private static Bytes key(FlowId flow) {
    return flow.writeTo(new ByteWriter().bytes(FLOWS)).toBytes();
  }

  private static FlowId decode(Bytes key, Bytes row) {
    return Rows.parse(key, FlowId::read);
  }
}
