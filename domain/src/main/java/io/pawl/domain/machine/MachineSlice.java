// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import java.util.List;

/** The built-in slice, which is part of every state machine. */
final class MachineSlice implements Slice {
  @Override
  public void declare(Schema schema) {
    schema.command(Noop.OPCODE, Noop::read);
    schema.command(Upgrade.OPCODE, Upgrade::read);
    schema.command(ExpireResults.OPCODE, ExpireResults::read);

    schema.refusals(CoreRefusal.values());
    schema.tables(
        TableSpec.Content.CLUSTER,
        List.of(
            new TableSpec(State.APPLIED, (key, row) -> State.readApplied(row)),
            TableSpec.of(State.CLUSTER_VERSION, ClusterVersion::read),
            TableSpec.ofNumbers(State.REVISION),
            TableSpec.ofNumbers(ResultTable.REFUSED_BEFORE),
            new TableSpec(
                    ResultTable.RESULTS, (key, row) -> ResultTable.decode(row, schema.slices()))
                .omittedFromBackups(),
            new TableSpec(
                ResultTable.LAST_REMOVED, (key, row) -> ResultTable.describeLastRemoved(row))));
  }
}
