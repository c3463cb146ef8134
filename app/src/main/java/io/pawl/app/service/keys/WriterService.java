// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.pipeline.Operation;
import io.pawl.domain.Command;
import io.pawl.domain.Page;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Done;
import io.pawl.domain.State;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Permission;
import io.pawl.domain.access.Principal;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.NodeSlot;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.StoredRow;
import io.pawl.domain.writer.WriterKey;
import io.pawl.ports.ReplicatedLog;
import java.util.Optional;

/** The writer registry, for applications that encrypt under the cluster's keys themselves. */
public record WriterService(ReplicatedLog log) {
  private static final String PATH = "sys/writers/";

  public Operation<Page<StoredRow>> list(DekId key, Optional<NodeSlot> after) {
    return Operation.read(
        "writer.list",
        Permission.OPERATOR,
        context -> context.blocking(() -> context.state().writers().list(key, after)));
  }

  /** The row in the writer's slot, even if another writer owns it. */
  public Operation<StoredRow> get(NodeName writer, DekId dek) {
    WriterKey key = new WriterKey(dek, NodeId.of(writer).slot());
    return Operation.read(
            "writer.get",
            Permission.on(PATH + writer.value(), Capability.READ),
            context -> completedFuture(rowOf(key, context.state())))
        .withResources(writer.value());
  }

  private static StoredRow rowOf(WriterKey key, State state) {
    return state
        .writers()
        .get(key)
        .map(row -> new StoredRow(key, row))
        .orElseThrow(
            () ->
                new Fault(
                    Sentinel.WRITER_UNKNOWN, "No writer has registered for %s.".formatted(key)));
  }

  public Operation<Done> register(
      NodeName writer, DekId key, LocalEpoch epoch, Incarnation.Present incarnation) {
    Command command =
        new Command.Register(new Registration(key, NodeId.of(writer), epoch, incarnation));
    // The registration scopes the idempotency key. Otherwise a reused key could replay the
    // acceptance of a different registration, and grant nonces that are already in use.
    return Operation.write(
            "writer.register",
            Permission.on(PATH + writer.value(), Capability.UPDATE),
            context -> {
              requireNoMember(writer, context.principal());
              return context.propose(command).thenApply(Result::orThrow);
            })
        .withResources(writer.value(), "%s/%s/%s".formatted(key, epoch, incarnation));
  }

  /** A client that is named like a member could otherwise use up that member's epochs. */
  private void requireNoMember(NodeName writer, Principal principal) {
    NodeId id = NodeId.of(writer);
    if (principal.kind() == Principal.Kind.CLIENT
        && log.members().stream().anyMatch(member -> member.name().owns(id))) {
      throw new Fault(
          Sentinel.NAME_IN_USE,
          "%s is the name of a member, so a client cannot register it.".formatted(writer.value()));
    }
  }
}
