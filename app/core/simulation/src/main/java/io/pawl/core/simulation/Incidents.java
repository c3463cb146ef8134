// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.Keys;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.core.simulation.Incident.Kind;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Brings about {@link Incident}s. Each method's future completes once its incident has ended. */
final class Incidents {
  /** About as long as a write takes. */
  private static final Duration MAX_ONSET = Duration.ofMillis(30);

  private static final Duration CLOCK_JUMP = Duration.ofDays(60);
  private static final Duration JOIN_INTERVAL = Duration.ofMillis(100);
  private static final int MIN_MEMBERS_FOR_REPLACEMENT = 3;

  private final World world;
  private final Nodes nodes;
  private final Nonces nonces;
  private final List<SimulatedNode> clones = new ArrayList<>();
  private final SetMultimap<SimulatedNode, Kind> underWay = HashMultimap.create();
  private boolean isReplacing;

  Incidents(World world, Nodes nodes, Nonces nonces) {
    this.nonces = nonces;
    this.world = world;
    this.nodes = nodes;
  }

  CompletableFuture<?> inject(Incident incident) {
    return world.time().after(world.upTo(MAX_ONSET)).thenCompose(elapsed -> strike(incident));
  }

  private CompletableFuture<Void> strike(Incident incident) {
    SimulatedNode node = nodes.all().get((incident.member() - 1) % nodes.all().size());
    Kind kind = incident.kind();
    if (!node.isRunning()
        || (kind == Kind.REPLACEMENT && !canReplace())
        || !underWay.put(node, kind)) {
      return completedFuture(null);
    }
    world.record(node, kind + " begins");
    return begin(kind, node, incident.duration())
        .thenRun(
            () -> {
              underWay.remove(node, kind);
              world.record(node, kind + " ends");
            });
  }

  /** The second processes of the members that have been cloned. */
  List<SimulatedNode> clones() {
    return List.copyOf(clones);
  }

  private CompletableFuture<?> begin(Kind kind, SimulatedNode node, Duration duration) {
    CompletableFuture<Void> end = world.time().after(duration);
    return switch (kind) {
      case LEADER_CHANGE -> CompletableFuture.runAsync(nodes::deposeLeader, Runnable::run);
      case SNAPSHOT -> report(node, "snapshot", node.log().takeSnapshot());
      case STORAGE_KEY_ROTATION -> rotate(node, Purpose.STORAGE, duration);
      case RAFT_KEY_ROTATION -> rotate(node, Purpose.RAFT, duration);
      case LAG -> switchOn(node.log()::setPaused, end);
      case CONGESTION -> switchOn(node.log()::setCongested, end);
      case RESPONSE_LOSS -> switchOn(node.log()::setLosesResponses, end);
      case PARTITION -> switchOn(node.log()::setPartitioned, end);
      case CLOCK_SKEW -> shiftClock(node, world.upTo(Incident.MAX_CLOCK_SKEW), end);
      case CLOCK_JUMP -> shiftClock(node, CLOCK_JUMP, end);
      case CRASH -> crash(node, node.disk(), end);
      case STORE_LOSS -> crash(node, new SimulatedDisk(), end);
      case CLONE -> runClone(node, end);
      case REPLACEMENT -> replace(node, end);
    };
  }

  private static CompletableFuture<?> switchOn(Consumer<Boolean> setter, CompletableFuture<?> end) {
    setter.accept(true);
    return end.thenRun(() -> setter.accept(false));
  }

  private CompletableFuture<?> shiftClock(
      SimulatedNode node, Duration distance, CompletableFuture<?> end) {
    Duration offset = world.random().nextBoolean() ? distance : distance.negated();
    node.system().shiftClock(offset);
    return end.thenRun(() -> node.system().shiftClock(offset.negated()));
  }

  private CompletableFuture<?> rotate(SimulatedNode node, Purpose purpose, Duration pause) {
    Keys keys = node.database().keys();
    return report(
        node,
        "retirement",
        keys.active(purpose)
            .thenCompose(
                old ->
                    keys.rotate(purpose)
                        .thenCompose(rotated -> world.time().after(pause))
                        .thenCompose(elapsed -> keys.retire(old))));
  }

  /** An operation may fail during other incidents, but it must not do harm. */
  private CompletableFuture<?> report(SimulatedNode node, String name, CompletableFuture<?> call) {
    return call.handle(
        (value, thrown) -> {
          world.record(
              node,
              name
                  + (thrown == null
                      ? " succeeds"
                      : " fails with " + ExpectedFailures.expected(thrown)));
          return name;
        });
  }

  private CompletableFuture<?> crash(
      SimulatedNode node, SimulatedDisk next, CompletableFuture<?> end) {
    node.kill();
    node.disk().crash(world.random());
    return end.thenRun(() -> nodes.start(node.self(), next));
  }

  private CompletableFuture<?> runClone(SimulatedNode node, CompletableFuture<?> end) {
    node.kill();
    SimulatedDisk copy = node.disk().duplicate();
    nodes.start(node.self(), node.disk());
    SimulatedNode clone = nodes.launch(node.self(), copy);
    clones.add(clone);
    // Make both processes encrypt now, so that they race for an epoch under the storage key. That
    // would rarely happen by chance.
    List.of(nodes.named(node.self().node()), clone).forEach(this::encryptOnce);
    return end.thenRun(
        () -> {
          clones.remove(clone);
          clone.kill();
        });
  }

  private void encryptOnce(SimulatedNode node) {
    StorageCipher cipher = node.replica().keys().cipher();
    var unused =
        node.database()
            .keys()
            .active(Purpose.STORAGE)
            .thenCompose(key -> cipher.encrypt(Bytes.EMPTY, Bytes.EMPTY, Threads.DIRECT))
            .thenAccept(envelope -> nonces.used(node, envelope));
  }

  private boolean canReplace() {
    return !isReplacing && nodes.all().size() >= MIN_MEMBERS_FOR_REPLACEMENT;
  }

  private CompletableFuture<?> replace(SimulatedNode node, CompletableFuture<?> end) {
    isReplacing = true;
    node.kill();
    Member successor = nodes.newMember(node.self().node());
    Applicant applicant =
        new Applicant(
            successor, ClusterVersion.SUPPORTED, /* wasMember= */ false, List.of(node.self().id()));
    return end.thenRun(() -> nodes.start(successor, new SimulatedDisk()))
        .thenCompose(started -> join(applicant))
        .thenRun(() -> isReplacing = false);
  }

  /** Asks any member to add a node, until that node has caught up. */
  private CompletableFuture<Void> join(Applicant successor) {
    SimulatedNode contact = nodes.all().get(world.random().nextInt(nodes.all().size()));
    return contact
        .log()
        .join(successor)
        .thenCompose(
            index -> nodes.named(successor.member().node()).replica().consensus().catchUp())
        .exceptionallyCompose(
            notYet -> world.time().after(JOIN_INTERVAL).thenCompose(elapsed -> join(successor)));
  }
}
