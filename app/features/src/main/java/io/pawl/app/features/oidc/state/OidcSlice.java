// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.oidc.state;

import io.pawl.app.features.login.state.LoginMethod;
import io.pawl.app.server.state.Sweepable;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.State;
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
