// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pawl.core.AsyncKeys;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.simulation.Incident.Kind;
import io.pawl.core.simulation.Timeline.Activity;
import io.pawl.core.simulation.Timeline.Mark;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.RaftMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Brings about [Incident]s. Each method's future completes once its incident has ended.
final class Incidents {
  /// About as long as a write takes.
  private static final Duration MAX_ONSET = Duration.ofMillis(30);

  private static final Duration MAX_WAIT_FOR_COMMIT = Duration.ofSeconds(2);

  /// Ends the loss of an acknowledgment even if its call has a far longer timeout than usual.
  private static final Duration MAX_ACKNOWLEDGMENT_LOSS = Calls.TIMEOUT.multipliedBy(4);

  private static final Duration CLOCK_JUMP = Duration.ofDays(60);
  private static final Duration JOIN_INTERVAL = Duration.ofMillis(100);
  private static final int MIN_MEMBERS_FOR_REPLACEMENT = 3;

  /// The incidents during which a member is down or partitioned.
  private static final Set<Kind> OUTAGES =
      Set.of(Kind.PARTITION, Kind.CRASH, Kind.STORE_LOSS, Kind.REPLACEMENT, Kind.ENGINE_SWITCH);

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
    if (incident.kind() == Kind.LOST_ACKNOWLEDGMENT) {
      return nextWriter()
          .thenCompose(
              writer -> writer.map(it -> strike(it, incident)).orElse(completedFuture(null)));
    }
    int index = (incident.member() - 1) % nodes.all().size();
    return world
        .time()
        .after(world.upTo(MAX_ONSET))
        .thenCompose(_ -> strike(nodes.all().get(index), incident));
  }

  /// Completes as soon as a process has sent a commit, before the response can arrive.
  private CompletableFuture<Optional<SimulatedNode>> nextWriter() {
    CompletableFuture<Optional<SimulatedNode>> writer =
        world.time().after(MAX_WAIT_FOR_COMMIT).thenApply(_ -> Optional.empty());
    for (SimulatedNode node : nodes.all()) {
      node.commits().next().thenRun(() -> writer.complete(Optional.of(node)));
    }
    return writer;
  }

  private boolean isPossible(Kind kind) {
    return switch (kind) {
      case REPLACEMENT -> !isReplacing && nodes.all().size() >= MIN_MEMBERS_FOR_REPLACEMENT;
      case ENGINE_SWITCH -> nodes.disks().engines().size() > 1;
      default -> true;
    };
  }

  private CompletableFuture<Void> strike(SimulatedNode node, Incident incident) {
    Kind kind = incident.kind();
    if (!node.isRunning() || !isPossible(kind) || !underWay.put(node, kind)) {
      return completedFuture(null);
    }
    Activity activity =
        world
            .timeline()
            .newActivity(
                node,
                OUTAGES.contains(kind) ? Timeline.Kind.OUTAGE : Timeline.Kind.INCIDENT,
                kind.name());
    activity.record(Mark.START, "begins");
    return begin(kind, node, incident.duration())
        .thenRun(() -> {
          underWay.remove(node, kind);
          activity.record(Mark.SUCCESS, "ends");
        });
  }

  /// The second processes of the members that have been cloned.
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
      case LAG -> node.lag().onUntil(end);
      case CONGESTION -> new FaultSwitch(node.log()::setCongested).onUntil(end);
      case RESPONSE_LOSS -> node.responseLoss().onUntil(end);
      case PARTITION -> new FaultSwitch(node.log()::setPartitioned).onUntil(end);
      case CLOCK_SKEW -> shiftClock(node, world.upTo(Incident.MAX_CLOCK_SKEW), end);
      case CLOCK_JUMP -> shiftClock(node, CLOCK_JUMP, end);
      case CRASH -> crash(node, node.disk(), end);
      case STORE_LOSS -> crash(node, nodes.disks().withSameEngine(node.disk()), end);
      case CLONE -> runClone(node, end);
      case REPLACEMENT -> replace(node, end);
      case REKEY -> report(node, "rekey", node.database().async().keys().rekey());
      case ENGINE_SWITCH -> switchEngine(node, end);
      case LOST_ACKNOWLEDGMENT -> loseAcknowledgment(node);
    };
  }

  private CompletableFuture<?> loseAcknowledgment(SimulatedNode node) {
    return node.responseLoss()
        .onUntil(
            CompletableFuture.anyOf(
                node.unknownOutcomes().next(), world.time().after(MAX_ACKNOWLEDGMENT_LOSS)));
  }

  private CompletableFuture<?> switchEngine(SimulatedNode node, CompletableFuture<?> end) {
    SimulatedDisk next = nodes.disks().withNextEngine(node.disk());
    world.record(node, "switches from %s to %s".formatted(node.disk().engine(), next.engine()));
    return crash(node, next, end);
  }

  private CompletableFuture<?> shiftClock(
      SimulatedNode node, Duration distance, CompletableFuture<?> end) {
    Duration offset = world.random().nextBoolean() ? distance : distance.negated();
    node.system().shiftClock(offset);
    return end.thenRun(() -> node.system().shiftClock(offset.negated()));
  }

  private CompletableFuture<?> rotate(SimulatedNode node, Purpose purpose, Duration pause) {
    AsyncKeys keys = node.database().async().keys();
    return report(
        node,
        "retirement",
        keys.active(purpose)
            .thenCompose(old ->
                keys.rotate(purpose)
                    .thenCompose(_ -> world.time().after(pause))
                    .thenCompose(_ -> keys.retire(old))));
  }

  /// An operation may fail during other incidents, but it must not do harm.
  private CompletableFuture<?> report(SimulatedNode node, String name, CompletableFuture<?> call) {
    return call.handle((_, thrown) -> {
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
    node.crash();
    return end.thenRun(() -> nodes.start(node.self(), next));
  }

  private CompletableFuture<?> runClone(SimulatedNode node, CompletableFuture<?> end) {
    node.kill();
    SimulatedDisk copy = nodes.disks().withSameEngine(node.disk());
    node.disk().copyTo(copy);
    nodes.start(node.self(), node.disk());
    SimulatedNode clone = nodes.launch(node.self(), copy);
    clones.add(clone);
    // Make both processes encrypt now, so that they race for an epoch under the raft key. That
    // would rarely happen by chance.
    List.of(nodes.named(node.self().node()), clone).forEach(this::encryptOnce);
    return end.thenRun(() -> {
      clones.remove(clone);
      clone.kill();
    });
  }

  private void encryptOnce(SimulatedNode node) {
    node.database()
        .async()
        .keys()
        .active(Purpose.RAFT)
        .thenCompose(_ -> node.replica().keys().sealers().active(Runnable::run))
        .thenApply(sealer -> Bytes.wrap(sealer.seal(new byte[0], new byte[0])))
        .thenAccept(envelope -> nonces.used(node, envelope));
  }

  private CompletableFuture<?> replace(SimulatedNode node, CompletableFuture<?> end) {
    isReplacing = true;
    node.kill();
    RaftMember successor = nodes.newMember(node.self().node());
    Applicant applicant =
        new Applicant(
            successor, ClusterVersion.SUPPORTED, /* wasMember= */ false, List.of(node.self().id()));
    return end.thenRun(() -> nodes.start(successor, nodes.disks().withSameEngine(node.disk())))
        .thenCompose(_ -> join(applicant))
        .thenRun(() -> isReplacing = false);
  }

  /// Asks any member to add a node, until that node has caught up.
  private CompletableFuture<Void> join(Applicant successor) {
    SimulatedNode contact = nodes.all().get(world.random().nextInt(nodes.all().size()));
    return contact
        .log()
        .join(successor)
        .thenCompose(_ -> nodes.named(successor.member().node()).replica().consensus().catchUp())
        .exceptionallyCompose(
            _ -> world.time().after(JOIN_INTERVAL).thenCompose(_ -> join(successor)));
  }
}
