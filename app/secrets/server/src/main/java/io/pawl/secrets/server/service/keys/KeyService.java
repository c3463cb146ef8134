// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.keys;

import com.google.common.base.Ascii;
import io.pawl.core.internal.replica.jobs.Proposer;
import io.pawl.core.internal.replica.keys.Erasure;
import io.pawl.core.internal.replica.keys.KeyLifecycle;
import io.pawl.core.internal.replica.keys.Rekey;
import io.pawl.core.internal.replica.keys.Retirement;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Authorizes and audits the operations on the cluster's keys. */
public record KeyService(KeyLifecycle keys, Retirement retirement, Erasure erasure, Rekey rekey) {
  public Operation<KeyLifecycle.Listing> list() {
    return Operation.read(
        "key.list",
        Permission.AUTHENTICATED,
        context -> context.blocking(() -> keys.list(context.state())));
  }

  public Operation<RingKey> rotate(Purpose purpose) {
    return Operation.write(
            "key.rotate",
            Permission.OPERATOR,
            context -> keys.rotate(purpose, context.time(), context))
        .withResources(Ascii.toLowerCase(purpose.name()));
  }

  /** Sets the age at which the leader rotates the active keys. Zero turns that off. */
  public Operation<Done> scheduleRotation(Duration period) {
    Command command = new KeyChange.ScheduleRotation(TimeUnit.MILLISECONDS.convert(period));
    return Operation.proposing("key.schedule", Permission.OPERATOR, command)
        .withResources(period.toString());
  }

  public Operation<KeyLifecycle.Rewrapped> rewrap() {
    return Operation.readThenWrite(
        "key.rewrap", Permission.OPERATOR, context -> thenErase(keys.rewrap(context), context));
  }

  /**
   * Removes a key from the ring.
   *
   * @param erases whether to remove it from the members' files too. A later erasure covers all keys
   *     that were retired before it, so a client that retires several asks for only one
   */
  public Operation<Done> retire(DekId key, boolean erases) {
    return Operation.readThenWrite(
            "key.retire",
            Permission.OPERATOR,
            context -> {
              CompletableFuture<Done> retired = retirement.retire(key, context);
              return erases ? thenErase(retired, context) : retired;
            })
        .withResources(key.toString());
  }

  private <T> CompletableFuture<T> thenErase(CompletableFuture<T> change, Proposer request) {
    return change.thenCompose(result -> erasure.eraseAll(request).thenApply(members -> result));
  }

  /** Begins a rekey, or takes the next step of the one that began at a revision. */
  public Operation<Rekey.Progress> rekey(Optional<Long> since) {
    return Operation.readThenWrite(
        "key.rekey",
        Permission.OPERATOR,
        context -> since.isPresent() ? rekey.step(since.get(), context) : beginRekey(context));
  }

  /**
   * A rekey erases only the rows that are gone when it begins. It must therefore wait for the
   * removals that clients have been told of, but that the leader carries out in the background.
   */
  private CompletableFuture<Rekey.Progress> beginRekey(Proposer request) {
    State state = request.state();
    return request
        .blocking(() -> MountTable.hasRemovedData(state))
        .thenCompose(
            isRemoving -> {
              if (isRemoving) {
                throw AdminError.REMOVAL_IN_PROGRESS.fault("");
              }
              if (RestoreTable.current(state).isPresent()) {
                throw AdminError.RESTORE_IN_PROGRESS.fault("");
              }
              return rekey.begin(request);
            });
  }
}
