// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.keys;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.StoredRow;
import io.pawl.domain.registry.WriterTable;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.Optional;

/** Lets operators list the writer registry, and register an epoch by hand. */
public final class WriterService {

  public Operation<StatePage<StoredRow>> list(DekId key, Optional<NodeSlot> after) {
    return Operation.read(
        "writer.list",
        Permission.OPERATOR,
        context -> context.blocking(() -> WriterTable.list(context.state(), key, after)));
  }

  public Operation<Done> register(
      NodeName writer, DekId key, LocalEpoch epoch, Incarnation incarnation) {
    Command command = new Register(new Registration(key, NodeId.of(writer), epoch, incarnation));
    // The registration scopes the idempotency key. Otherwise a reused key could replay the
    // acceptance of a different registration, and grant nonces that are already in use.
    return Operation.proposing("writer.register", Permission.OPERATOR, command)
        .withResources(writer.value(), "%s/%s/%s".formatted(key, epoch, incarnation));
  }
}
