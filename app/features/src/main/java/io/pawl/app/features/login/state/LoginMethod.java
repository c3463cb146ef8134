// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.login.state;

import io.pawl.app.server.state.mount.MountType;
import io.pawl.app.server.state.mount.Mountable;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteReader;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The slice of a login method. {@link LoginSlice} stores its roles and its configuration, so most
 * methods have no commands or tables of their own.
 */
public interface LoginMethod extends Slice, Mountable {
  MountType type();

  Binding readBinding(ByteReader in);

  LoginConfig readConfig(ByteReader in);

  /** Called for each role that is removed, whatever its method. */
  default void roleRemoved(Transaction tx, long mountId, RoleName role) {}

  @Override
  default List<MountType> mountTypes() {
    return List.of(type());
  }

  @Override
  default Map<Integer, Function<ByteReader, Command>> commands(Slices all) {
    return Map.of();
  }

  @Override
  default List<Table> tables(Slices all) {
    return List.of();
  }

  @Override
  default List<RefusalCode> refusals() {
    return List.of();
  }
}
