// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.simulation;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.base.Throwables;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.ports.peers.Peers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.opentest4j.TestAbortedException;

/**
 * Runs an application on the production replica, ciphers and key lifecycle, on one thread and in
 * virtual time. Immutable.
 *
 * <pre>
 * &#64;Property
 * void notes_survive(&#64;ForAll("scenarios") Scenario&lt;String&gt; scenario) {
 *   Simulation.of(CATALOG, 3)
 *       .run(scenario, (cluster, text) -&gt; cluster.attempt(db -&gt; new Notebook(db).write("a", text)));
 * }
 * </pre>
 *
 * <p>Every run checks that no nonce repeats, that all members reach the same state from the same
 * entries, that every stored ciphertext decrypts, that old keys can be retired, and that every
 * member can restart, both with its store and without it. A failure is an {@link AssertionError}
 * with a timeline of the run.
 *
 * <p>It does not simulate Raft's elections, threads, separate JVMs, storage engines, row
 * encryption, damaged or full disks, outages of the KEK, backups, upgrades, TLS, or the lifecycle
 * of a {@code Node}.
 */
public final class Simulation {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

  private final Nodes.Setup setup;

  private Simulation(Nodes.Setup setup) {
    this.setup = setup;
  }

  /** Simulates a cluster with this many members, named {@code n1}, {@code n2} and so on. */
  public static Simulation of(Catalog catalog, int members) {
    checkArgument(members > 0, "A cluster needs at least one member.");
    checkArgument(
        !catalog.slices().implementing(RegistrySlice.class).isEmpty(),
        "Add a RegistrySlice to the catalog.");
    return new Simulation(new Nodes.Setup(catalog, members, node -> {}, peers -> peers));
  }

  /** Attaches something to each process as it starts, such as a server or a periodic task. */
  public Simulation onStart(Consumer<SimulatedNode> attach) {
    return new Simulation(
        new Nodes.Setup(
            setup.catalog(), setup.members(), setup.onStart().andThen(attach), setup.peers()));
  }

  @VisibleForTesting
  Simulation withPeers(UnaryOperator<Peers> peers) {
    return new Simulation(
        new Nodes.Setup(setup.catalog(), setup.members(), setup.onStart(), peers));
  }

  /** Runs a scenario with only the simulation's own checks. */
  public <A> void run(Scenario<A> scenario, BiConsumer<SimulatedCluster, A> perform) {
    run(scenario, perform, cluster -> {});
  }

  /**
   * Starts a new cluster, and takes it through a scenario. Up to a second passes between steps.
   * Both functions run on the simulation's thread, so collect jqwik's statistics afterwards.
   *
   * @param perform carries out one action, while incidents may be under way
   * @param verify makes the application's own checks, once all incidents and calls have ended,
   *     every member has restarted, and up to two old keys have been retired. From then on, a call
   *     fails only if it is refused
   */
  public <A> void run(
      Scenario<A> scenario,
      BiConsumer<SimulatedCluster, A> perform,
      Consumer<SimulatedCluster> verify) {
    World world = new World(scenario.seed());
    Optional<Throwable> failure = RunThread.failureOf(() -> play(world, scenario, perform, verify));
    if (failure.isEmpty()) {
      return;
    }
    Throwable cause = failure.get();
    Throwables.throwIfInstanceOf(cause, TestAbortedException.class);
    String problem =
        cause instanceof AssertionError && cause.getMessage() != null
            ? cause.getMessage()
            : cause.toString();
    throw new AssertionError(
        "%s%nTimeline of seed %s:%n%s".formatted(problem, scenario.seed(), world.latestEvents()),
        cause);
  }

  private <A> void play(
      World world,
      Scenario<A> scenario,
      BiConsumer<SimulatedCluster, A> perform,
      Consumer<SimulatedCluster> verify) {
    SimulatedCluster cluster = new SimulatedCluster(world, setup);
    for (Scenario.Step<A> step : scenario.steps()) {
      step.incidents().forEach(cluster::inject);
      world.record("test", step.action());
      perform.accept(cluster, step.action());
      if (world.random().nextBoolean()) {
        cluster.await(world.time().after(world.upTo(MAX_PAUSE)));
      }
    }
    cluster.settle();
    cluster.checkMembers();
    verify.accept(cluster);
    cluster.settle();
  }
}
