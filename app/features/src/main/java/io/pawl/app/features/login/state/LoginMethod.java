// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.login.state;

import io.pawl.app.server.state.mount.MountType;
import io.pawl.app.server.state.mount.Mountable;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.wire.ByteReader;
import java.util.List;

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
  default void declare(Schema schema) {}
}
