// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.ByteReader;
import java.util.List;
import java.util.function.Function;

/** Receives what a {@link Slice} adds to the state machine, while the catalog is being built. */
public interface Schema {
  /** All slices of the catalog, for a decoder that consults the others. */
  Slices slices();

  /**
   * Declares a command. Its decoder reads what follows the opcode, and must be strict: one that
   * skipped unknown bytes would let members diverge.
   */
  void command(int opcode, Function<ByteReader, Command> decoder);

  /** Declares tables that the slice writes. */
  void tables(List<TableSpec> declared);

  /**
   * Declares tables that all hold something other than {@linkplain TableSpec.Content#DATA data}.
   */
  default void tables(TableSpec.Content content, List<TableSpec> declared) {
    tables(declared.stream().map(table -> table.holding(content)).toList());
  }

  /** Declares refusals. A stored refusal cannot be decoded unless it is declared. */
  void refusals(RefusalCode... codes);
}
