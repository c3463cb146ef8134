// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.keys;

import io.pawl.domain.key.DekId;
import io.pawl.domain.log.Result.Done;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.WriterTable;
import io.pawl.domain.row.StatePage;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.NodeSlot;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.StoredRow;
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
