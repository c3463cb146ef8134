// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.ByteReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** What one slice of a catalog declares. */
public record RecordedSchema(
    Slices slices, List<Integer> opcodes, List<TableSpec> tables, List<RefusalCode> refusals)
    implements Schema {
  public static RecordedSchema of(Slice slice, Slices all) {
    RecordedSchema schema =
        new RecordedSchema(all, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    slice.declare(schema);
    return schema;
  }

  @Override
  public void command(int opcode, Function<ByteReader, Command> decoder) {
    opcodes.add(opcode);
  }

  @Override
  public void tables(List<TableSpec> declared) {
    tables.addAll(declared);
  }

  @Override
  public void refusals(RefusalCode... codes) {
    refusals.addAll(List.of(codes));
  }
}
