// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.wire.ByteReader;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.Mountable;
import java.util.List;
import java.util.function.Function;

/**
 * The slice of a login method. {@link LoginSlice} stores its roles and its configuration, so only a
 * method with commands or tables of its own needs a subclass.
 */
public class LoginMethod implements Slice, Mountable {
  final MountType type;
  final Function<ByteReader, Binding> bindingReader;
  final Function<ByteReader, LoginConfig> configReader;

  public LoginMethod(
      MountType type,
      Function<ByteReader, Binding> bindingReader,
      Function<ByteReader, LoginConfig> configReader) {
    this.type = type;
    this.bindingReader = bindingReader;
    this.configReader = configReader;
  }

  /** Called for each role that is removed, whatever its method. */
  public void roleRemoved(CommandTransaction tx, long mountId, RoleName role) {}

  @Override
  public List<MountType> mountTypes() {
    return List.of(type);
  }

  @Override
  public void declare(Schema schema) {}
}
