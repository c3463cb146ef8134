// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import com.google.common.collect.ImmutableMap;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteReader;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The built-in slice, which is part of every state machine. */
final class MachineSlice implements Slice {
  @Override
  public Map<Integer, Function<ByteReader, Command>> commands(Slices all) {
    return ImmutableMap.of(
        Command.Noop.OPCODE, Command.Noop::read, Command.Upgrade.OPCODE, Command.Upgrade::read);
  }

  @Override
  public Map<Integer, Function<ByteReader, Guard>> guards(Slices all) {
    return Map.of(Guard.None.KIND, in -> Guard.NONE);
  }

  @Override
  public List<Table> tables(Slices all) {
    return List.of(
        new Table(State.APPLIED, (key, row) -> State.readApplied(row)),
        Table.of(State.CLUSTER_VERSION, ClusterVersion::read),
        Table.ofNumbers(State.REVISION),
        new Table(ResultTable.RESULTS, (key, row) -> ResultTable.decode(row, all)),
        new Table(ResultTable.LAST_REMOVED, (key, row) -> ResultTable.describeLastRemoved(row)));
  }

  @Override
  public List<RefusalCode> refusals() {
    return List.of();
  }
}
