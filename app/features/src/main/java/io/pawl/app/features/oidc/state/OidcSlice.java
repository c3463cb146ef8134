// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.oidc.state;

import io.pawl.app.features.login.state.Binding;
import io.pawl.app.features.login.state.LoginConfig;
import io.pawl.app.features.login.state.LoginMethod;
import io.pawl.app.server.state.Sweepable;
import io.pawl.app.server.state.mount.MountType;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The stored form of the OIDC login method. */
public final class OidcSlice implements LoginMethod, Sweepable {
  @Override
  public MountType type() {
    return OidcBinding.METHOD;
  }

  @Override
  public Binding readBinding(ByteReader in) {
    return OidcBinding.read(in);
  }

  @Override
  public LoginConfig readConfig(ByteReader in) {
    return OidcConfig.read(in);
  }

  @Override
  public Map<Integer, Function<ByteReader, Command>> commands(Slices all) {
    return Map.of(FlowChange.OPCODE, FlowChange::read);
  }

  @Override
  public List<Table> tables(Slices all) {
    return FlowTable.tables();
  }

  @Override
  public List<RefusalCode> refusals() {
    return List.of(OidcRefusal.values());
  }

  @Override
  public Optional<Command> nextSweep(State state, long now) {
    return FlowChange.Sweep.next(state, now);
  }
}
