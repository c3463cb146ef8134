// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.oidc.state;

import io.pawl.app.features.login.state.Binding;
import io.pawl.app.features.login.state.LoginConfig;
import io.pawl.app.features.login.state.LoginMethod;
import io.pawl.app.server.state.Sweepable;
import io.pawl.app.server.state.mount.MountType;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteReader;
import java.util.Optional;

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
  public void declare(Schema schema) {
    schema.command(FlowChange.OPCODE, FlowChange::read);
    schema.tables(FlowTable.tables());
    schema.refusals(OidcRefusal.values());
  }

  @Override
  public Optional<Command> nextSweep(State state, long now) {
    return FlowChange.Sweep.next(state, now);
  }
}
