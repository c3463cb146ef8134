// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Map;

/** The table in which an {@link EnvelopeOwner} counts its envelopes by the id of their key. */
public record EnvelopeCounts(Bytes prefix) {
  public TableSpec table() {
    return new TableSpec(
            prefix, (key, row) -> Map.of(Rows.parse(key, in -> in.u32("dek_id")), Rows.number(row)))
        .holding(TableSpec.Content.DERIVED);
  }

  public long under(State state, DekId key) {
    return state.counter(rowKey(key));
  }

  public void add(CommandTransaction tx, DekId key, long delta) {
    tx.add(rowKey(key), delta);
  }

  private Bytes rowKey(DekId key) {
    return new ByteWriter().bytes(prefix).u32(key.value()).toBytes();
  }
}
