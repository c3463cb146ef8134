// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Ascii;
import io.pawl.app.replica.keys.KeyGenerator;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.service.cluster.ClusterView;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyState;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.log.Result.Done;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.registry.WriterTable;
import io.pawl.ports.peers.ClusterError;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Lists, rotates and rewraps the cluster's keys. */
public record KeyService(KeyGenerator generator, ClusterView cluster) {

  /** The keys of a cluster, and their rotation period, which is zero without a schedule. */
  public record Listing(ClusterId cluster, List<KeyUsage> keys, Duration rotationPeriod) {}

  /**
   * A key, and what depends on it.
   *
   * @param ciphertexts how many versions of values and of transit keys are encrypted under it
   */
  public record KeyUsage(
      RingKey key, KeyState state, long ciphertexts, WriterTable.Summary writers) {}

  /** How many keys a rewrap has changed. */
  public record Rewrapped(long revision, int keys) {}

  public Operation<Listing> list() {
    return Operation.read(
        "key.list",
        Permission.AUTHENTICATED,
        context -> context.blocking(() -> list(context.state())));
  }

  private Listing list(State state) {

    List<KeyUsage> keys = new ArrayList<>();
    Optional<KeyRing> ring = KeyTable.ring(state);
    for (RingKey key : ring.map(KeyRing::keys).orElse(List.of())) {
      keys.add(
          new KeyUsage(
              key,
              ring.orElseThrow().stateOf(key),
              KeyTable.ciphertextsUnder(state, key.id()),
              WriterTable.summary(state, key.id())));
    }
    return new Listing(
        generator.keys().keystore().cluster(),
        keys,
        Duration.ofMillis(KeyTable.rotationPeriod(state)));
  }

  /** The wrapped keys, with which a node tests its KEK before it joins. */
  public Operation<Optional<KeyRing>> ring() {
    return Operation.read(
            "key.ring",
            Permission.MEMBER,
            context -> completedFuture(KeyTable.ring(context.state())))
        .trustingOwnClock();
  }

  /** Generates a key and makes it the active one for its purpose. */
  public Operation<RingKey> rotate(Purpose purpose) {
    return Operation.write(
            "key.rotate",
            Permission.OPERATOR,
            context -> {
              context.time().requireTrusted(); // The key's date schedules the next rotation.
              return context
                  .blocking(() -> generator.rotate(purpose, context.state()))
                  .thenCompose(context::propose)
                  .thenCompose(result -> addedBy(result.orThrow(), context));
            })
        .withResources(Ascii.toLowerCase(purpose.name()));
  }

  /** Looks the key up, because a retry must return the key of the attempt that took effect. */
  private static CompletableFuture<RingKey> addedBy(Done rotation, Context.Write context) {
    return context
        .barrier()
        .thenApply(
            applied ->
                KeyTable.ring(context.state()).orElseThrow().keys().stream()
                    .filter(key -> key.revision() == rotation.revision())
                    .findFirst()
                    .orElseThrow(
                        () -> CoreError.KEY_UNKNOWN.fault("The new key has since been retired.")));
  }

  /** Sets the age at which the leader rotates the active keys. Zero turns that off. */
  public Operation<Done> scheduleRotation(Duration period) {
    Command command = new KeyChange.ScheduleRotation(TimeUnit.MILLISECONDS.convert(period));
    return Operation.proposing("key.schedule", Permission.OPERATOR, command)
        .withResources(period.toString());
  }

  /** Wraps every key with this member's KEK, provided that all members have that KEK. */
  public Operation<Rewrapped> rewrap() {
    return Operation.readThenWrite(
        "key.rewrap",
        Permission.OPERATOR,
        context ->
            context
                .resume(cluster.memberStatuses())
                .thenAccept(members -> members.forEach(this::requireKek))
                .thenCompose(ready -> context.blocking(() -> generator.rewrap(context.state())))
                .thenCompose(
                    command ->
                        command.isPresent()
                            ? rewrap(command.get(), context)
                            : completedFuture(new Rewrapped(context.state().revision(), 0))));
  }

  private static CompletableFuture<Rewrapped> rewrap(
      KeyChange.Rewrap command, Context.Write context) {
    return context
        .propose(command)
        .thenApply(result -> new Rewrapped(result.orThrow().revision(), command.keys().size()));
  }

  private void requireKek(Report report) {
    String node = report.member().node();
    MemberStatus status =
        report
            .status()
            .orElseThrow(() -> ClusterError.MEMBERS_NOT_READY.fault(node + " is unreachable."));
    // The new KEK must be the member's current one, because that KEK wraps its store's key.
    if (status.kekIds().indexOf(generator.keys().kekIds().get(0)) != 0) {
      throw ClusterError.MEMBERS_NOT_READY.fault(node + " does not have the new KEK.");
    }
  }
}
