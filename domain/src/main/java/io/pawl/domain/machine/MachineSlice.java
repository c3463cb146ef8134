// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.refusal.CoreRefusal;
import io.pawl.domain.row.Table;
import java.util.List;

/** The built-in slice, which is part of every state machine. */
final class MachineSlice implements Slice {
  @Override
  public void declare(Schema schema) {
    schema.command(Command.Noop.OPCODE, Command.Noop::read);
    schema.command(Command.Upgrade.OPCODE, Command.Upgrade::read);
    schema.command(ExpireResults.OPCODE, ExpireResults::read);
    schema.guard(Guard.None.KIND, in -> Guard.NONE);
    schema.refusals(CoreRefusal.values());
    schema.tables(
        Table.Content.CLUSTER,
        List.of(
            new Table(State.APPLIED, (key, row) -> State.readApplied(row)),
            Table.of(State.CLUSTER_VERSION, ClusterVersion::read),
            Table.ofNumbers(State.REVISION),
            Table.ofNumbers(ResultTable.REFUSED_BEFORE),
            new Table(ResultTable.RESULTS, (key, row) -> ResultTable.decode(row, schema.slices()))
                .omittedFromBackups(),
            new Table(
                ResultTable.LAST_REMOVED, (key, row) -> ResultTable.describeLastRemoved(row))));
  }
}
