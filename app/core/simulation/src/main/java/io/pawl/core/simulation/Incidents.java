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
  /// The longest delay before an incident begins, which is about as long as a write takes.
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
    this.world = world;
    this.nodes = nodes;
    this.nonces = nonces;
  }

  /// The second processes of the members that have been cloned.
  List<SimulatedNode> clones() {
    return List.copyOf(clones);
  }

  /// Chooses the moment and the process for an incident.
  CompletableFuture<?> inject(Incident incident) {
    if (incident.kind() == Kind.LOST_ACKNOWLEDGMENT) {
      return nextWriter()
          .thenCompose(writer ->
              writer.map(it -> runUnlessSkipped(it, incident)).orElse(completedFuture(null)));
    }
    int index = (incident.member() - 1) % nodes.all().size();
    return world
        .time()
        .after(world.randomUpTo(MAX_ONSET))
        .thenCompose(_ -> runUnlessSkipped(nodes.all().get(index), incident));
  }

  /// Completes as soon as a process has sent a commit, before the response can arrive. The result
  /// is empty if no process sends one in time.
  private CompletableFuture<Optional<SimulatedNode>> nextWriter() {
    CompletableFuture<Optional<SimulatedNode>> writer =
        world.time().after(MAX_WAIT_FOR_COMMIT).thenApply(_ -> Optional.empty());
    for (SimulatedNode node : nodes.all()) {
      node.commitSent().next().thenRun(() -> writer.complete(Optional.of(node)));
    }
    return writer;
  }

  private CompletableFuture<Void> runUnlessSkipped(SimulatedNode node, Incident incident) {
    Kind kind = incident.kind();
    if (!node.isRunning() || !isPossible(kind) || underWay.containsEntry(node, kind)) {
      return completedFuture(null);
    }
    underWay.put(node, kind);
    Timeline.Kind shownAs = OUTAGES.contains(kind) ? Timeline.Kind.OUTAGE : Timeline.Kind.INCIDENT;
    Activity activity = world.timeline().newActivity(node, shownAs, kind.name());
    activity.record(Mark.START, "begins");
    return begin(kind, node, incident.duration())
        .thenRun(() -> {
          underWay.remove(node, kind);
          activity.record(Mark.SUCCESS, "ends");
        });
  }

  private boolean isPossible(Kind kind) {
    return switch (kind) {
      case REPLACEMENT -> !isReplacing && nodes.all().size() >= MIN_MEMBERS_FOR_REPLACEMENT;
      case ENGINE_SWITCH -> nodes.disks().engines().size() > 1;
      default -> true;
    };
  }

  private CompletableFuture<?> begin(Kind kind, SimulatedNode node, Duration duration) {
    CompletableFuture<Void> end = world.time().after(duration);
    return switch (kind) {
      case LEADER_CHANGE -> CompletableFuture.runAsync(nodes::deposeLeader, Runnable::run);
      case SNAPSHOT -> recordOutcome(node, "snapshot", node.log().takeSnapshot());
      case STORAGE_KEY_ROTATION -> rotateAndRetire(node, Purpose.STORAGE, duration);
      case RAFT_KEY_ROTATION -> rotateAndRetire(node, Purpose.RAFT, duration);
      case LAG -> node.lag().turnOnUntil(end);
      case CONGESTION -> new FaultSwitch(node.log()::setCongested).turnOnUntil(end);
      case RESPONSE_LOSS -> node.responseLoss().turnOnUntil(end);
      case PARTITION -> new FaultSwitch(node.log()::setPartitioned).turnOnUntil(end);
      case CLOCK_SKEW -> shiftClock(node, world.randomUpTo(Incident.MAX_CLOCK_SKEW), end);
      case CLOCK_JUMP -> shiftClock(node, CLOCK_JUMP, end);
      case CRASH -> crashAndRestart(node, node.disk(), end);
      case STORE_LOSS ->
          crashAndRestart(node, nodes.disks().createWithSameEngine(node.disk()), end);
      case CLONE -> runClone(node, end);
      case REPLACEMENT -> replace(node, end);
      case REKEY -> recordOutcome(node, "rekey", node.database().async().keys().rekey());
      case ENGINE_SWITCH -> switchEngine(node, end);
      case LOST_ACKNOWLEDGMENT -> loseAcknowledgment(node);
    };
  }

  private CompletableFuture<?> loseAcknowledgment(SimulatedNode node) {
    return node.responseLoss()
        .turnOnUntil(
            CompletableFuture.anyOf(
                node.outcomeUnknown().next(), world.time().after(MAX_ACKNOWLEDGMENT_LOSS)));
  }

  private CompletableFuture<?> switchEngine(SimulatedNode node, CompletableFuture<?> end) {
    SimulatedDisk next = nodes.disks().createWithNextEngine(node.disk());
    world.record(node, "switches from %s to %s".formatted(node.disk().engine(), next.engine()));
    return crashAndRestart(node, next, end);
  }

  private CompletableFuture<?> shiftClock(
      SimulatedNode node, Duration distance, CompletableFuture<?> end) {
    Duration offset = world.random().nextBoolean() ? distance : distance.negated();
    node.system().shiftClock(offset);
    return end.thenRun(() -> node.system().shiftClock(offset.negated()));
  }

  private CompletableFuture<?> rotateAndRetire(
      SimulatedNode node, Purpose purpose, Duration pause) {
    AsyncKeys keys = node.database().async().keys();
    return recordOutcome(
        node,
        "retirement",
        keys.active(purpose)
            .thenCompose(old ->
                keys.rotate(purpose)
                    .thenCompose(_ -> world.time().after(pause))
                    .thenCompose(_ -> keys.retire(old))));
  }

  /// Adds the end of an operation to the timeline. The operation may fail because of other
  /// incidents, so the result fails only if the failure reveals a bug.
  private CompletableFuture<?> recordOutcome(
      SimulatedNode node, String name, CompletableFuture<?> call) {
    return call.handle((_, thrown) ->
            thrown == null
                ? " succeeds"
                : " fails with " + ExpectedFailures.requireExpected(thrown))
        .thenAccept(outcome -> world.record(node, name + outcome));
  }

  private CompletableFuture<?> crashAndRestart(
      SimulatedNode node, SimulatedDisk nextDisk, CompletableFuture<?> end) {
    node.crash();
    return end.thenRun(() -> nodes.start(node.self(), nextDisk));
  }

  private CompletableFuture<?> runClone(SimulatedNode node, CompletableFuture<?> end) {
    node.stop();
    SimulatedDisk copy = nodes.disks().createWithSameEngine(node.disk());
    node.disk().copyTo(copy);
    nodes.start(node.self(), node.disk());
    SimulatedNode clone = nodes.startUnlisted(node.self(), copy);
    clones.add(clone);
    // Make both processes encrypt now, so that they race for an epoch under the raft key. That
    // would rarely happen by chance.
    List.of(nodes.named(node.self().node()), clone).forEach(this::encryptOnce);
    return end.thenRun(() -> {
      clones.remove(clone);
      clone.stop();
    });
  }

  /// Encrypts an empty message once the process has caught up, for which it must register an epoch.
  private void encryptOnce(SimulatedNode node) {
    node.database()
        .async()
        .keys()
        .active(Purpose.RAFT)
        .thenCompose(_ -> node.replica().keys().sealers().active(Runnable::run))
        .thenApply(sealer -> Bytes.wrap(sealer.seal(new byte[0], new byte[0])))
        .thenAccept(envelope -> nonces.onEncrypted(node, envelope));
  }

  private CompletableFuture<?> replace(SimulatedNode node, CompletableFuture<?> end) {
    isReplacing = true;
    node.stop();
    RaftMember successor = nodes.newMember(node.self().node());
    Applicant applicant =
        new Applicant(
            successor, ClusterVersion.SUPPORTED, /* wasMember= */ false, List.of(node.self().id()));
    return end.thenRun(
            () -> nodes.start(successor, nodes.disks().createWithSameEngine(node.disk())))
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
