// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.TableSpec;

/** Adds the writer registry to a state machine: its one command, and its table. */
public final class RegistrySlice implements Slice {
  @Override
  public void declare(Schema schema) {
    schema.command(Register.OPCODE, Register::read);
    schema.tables(TableSpec.Content.CLUSTER, WriterTable.tables());
  }
}
