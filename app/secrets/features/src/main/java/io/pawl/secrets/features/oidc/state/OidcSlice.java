// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.state;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.State;
import io.pawl.secrets.features.login.state.LoginMethod;
import io.pawl.secrets.server.state.Sweepable;
import java.util.Optional;

/** The stored form of the OIDC login method. */
public final class OidcSlice extends LoginMethod implements Sweepable {
  public OidcSlice() {
    super(OidcBinding.METHOD, OidcBinding::read, OidcConfig::read);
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
