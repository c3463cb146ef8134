// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.pawl.core.simulation.Incident;
import io.pawl.core.simulation.Scenario;
import io.pawl.core.simulation.SimulatedCluster;
import io.pawl.core.simulation.Simulation;
import io.pawl.core.simulation.SimulationInternals;
import io.pawl.core.simulation.SimulationInternals.NodeProcess;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Result;
import io.pawl.secrets.features.TestFeatures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.spi.Feature;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of the secret store in the core's {@link Simulation}: clients and an operator use it
 * while incidents come and go. The checks rely only on what the services return.
 */
final class Run {
  private static final List<Feature> FEATURES = List.of(TestFeatures.KV);
  private static final int MEMBERS = 3;
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_SHORT_INCIDENT = Duration.ofSeconds(1);

  /** Longer than the pipeline retries, so that some requests fail. */
  private static final Duration MAX_LONG_INCIDENT = Duration.ofSeconds(15);

  /** Long enough for abandoned attempts to stop retrying. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(25);

  /** Leaves out the incidents that need transactions or real engines. */
  static final Set<Incident.Kind> INCIDENTS =
      EnumSet.complementOf(
          EnumSet.of(Incident.Kind.ENGINE_SWITCH, Incident.Kind.LOST_ACKNOWLEDGMENT));

  /** These make a run much longer, and concern the core more than the server. */
  private static final Set<Incident.Kind> COSTLY =
      EnumSet.of(
          Incident.Kind.SNAPSHOT,
          Incident.Kind.STORAGE_KEY_ROTATION,
          Incident.Kind.RAFT_KEY_ROTATION,
          Incident.Kind.PARTITION,
          Incident.Kind.REPLACEMENT,
          Incident.Kind.REKEY);

  private static final Map<Sentinel, Event> REFUSALS =
      Map.of(
          LogError.NO_LEADER, Event.PROPOSAL_WITHOUT_LEADER,
          CoreError.AUTHORIZATION_STALE, Event.STALE_AUTHORIZATION_REJECTED,
          CoreError.KEY_REPLACED, Event.STALE_KEY_REJECTED,
          CoreError.WRITER_CLONED, Event.CLONE_REJECTED);

  final Multiset<Event> events = EnumMultiset.create(Event.class);

  private final Map<NodeProcess, InMemoryMember> servers = new HashMap<>();
  private @Nullable SimulatedCluster cluster;
  private @Nullable Workload workload;
  private long acknowledgedRevision;

  /**
   * Runs the simulation that a seed determines.
   *
   * @throws AssertionError if a guarantee is violated, or a call never completes
   */
  static Run of(long seed) {
    Run run = new Run();
    try {
      SimulationInternals.simulate(MEMBERS, Server.catalogOf(FEATURES), run::attachServer)
          .drive(
              new Scenario<>(seed, List.of(new Scenario.Step<>(List.of(), "the workload"))),
              (cluster, action) -> run.perform(new World(cluster, run.events)),
              cluster -> run.verify());
      return run;
    } catch (AssertionError e) {
      Path file = Path.of("target", "simulation-" + seed + ".log").toAbsolutePath();
      assertDoesNotThrow(() -> Files.write(file, run.timeline()));
      throw new AssertionError("Replay with -Dpawl.seed=%s. Timeline: %s".formatted(seed, file), e);
    }
  }

  List<String> timeline() {
    return cluster == null ? List.of() : cluster.timeline();
  }

  private void attachServer(NodeProcess node) {
    InMemoryMember member = new InMemoryMember(FEATURES, node.replica());
    member.server.jobs().forEach(node::repeat);
    node.onProposal((proposal, response) -> observe(response));
    servers.put(node, member);
  }

  private void perform(World world) {
    cluster = world.cluster();
    Client client = new Client(world, servers);
    Operator operator = new Operator(world, client);
    workload = new Workload(world, client, operator);

    world.time().await(operator.setUp());
    CompletableFuture<Void> clients = workload.run();
    BooleanSupplier isBusy = () -> !clients.isDone();
    world
        .time()
        .await(
            CompletableFuture.allOf(
                clients, operator.runWhile(isBusy), injectWhile(world, isBusy)));
    world.time().await(world.time().after(SETTLING_TIME));
  }

  /**
   * Repeats each kind of incident on its own random schedule, so that they overlap. A run uses only
   * some kinds, because some mask others: a process that keeps crashing never lags for long.
   */
  private static CompletableFuture<Void> injectWhile(World world, BooleanSupplier condition) {
    return CompletableFuture.allOf(
        INCIDENTS.stream()
            .filter(kind -> world.oneIn(COSTLY.contains(kind) ? 4 : 2))
            .map(kind -> world.repeat(condition, MAX_PAUSE, () -> inject(world, kind)))
            .toArray(CompletableFuture<?>[]::new));
  }

  private static CompletableFuture<?> inject(World world, Incident.Kind kind) {
    Duration duration = world.upTo(world.oneIn(4) ? MAX_LONG_INCIDENT : MAX_SHORT_INCIDENT);
    int running = Integer.parseInt(world.anyProcess().toString().substring(1));
    return world.cluster().inject(new Incident(kind, running, duration));
  }

  private void verify() {
    List<History> histories = requireNonNull(workload).histories();
    histories.forEach(History::checkExactlyOnce);
    histories.forEach(History::checkLinearizability);
    histories.forEach(History::checkRevocation);
    histories.stream()
        .flatMap(History::appliedInDoubt)
        .forEach(call -> events.add(Event.IN_DOUBT_WRITE_APPLIED));
  }

  private void observe(CompletableFuture<Result> response) {
    long revisionBefore = acknowledgedRevision;
    response.thenAccept(result -> events.add(eventOf(result, revisionBefore)));
  }

  private Event eventOf(Result result, long revisionBefore) {
    if (result instanceof Result.Done done) {
      acknowledgedRevision = Math.max(acknowledgedRevision, done.revision());
      return done.revision() <= revisionBefore
          ? Event.PROPOSAL_DEDUPLICATED
          : Event.PROPOSAL_APPLIED;
    }
    return result instanceof Result.Refused refused
        ? REFUSALS.getOrDefault(refused.sentinel(), Event.PROPOSAL_REFUSED)
        : Event.PROPOSAL_IN_DOUBT;
  }
}
