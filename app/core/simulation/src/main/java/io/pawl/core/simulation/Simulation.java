// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.base.Throwables;
import io.pawl.core.Database;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Catalog;
import io.pawl.ports.peers.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.opentest4j.TestAbortedException;

/**
 * Runs an application on the production replica, ciphers and key lifecycle, on one thread and in
 * virtual time. Immutable.
 *
 * <pre>
 * &#64;Property
 * void money_is_conserved(&#64;ForAll("transfers") Scenario&lt;Transfer&gt; transfers) {
 *   Simulation.of(3)
 *       .setUp(db -&gt; new Bank(db).openAccounts())
 *       .expecting(InsufficientFunds.class)
 *       .run(
 *           transfers,
 *           (db, transfer) -&gt; new Bank(db).execute(transfer),
 *           (cluster, attempts) -&gt; assertEquals(100, cluster.call(db -&gt; new Bank(db).total())));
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
  private final Consumer<SimulatedCluster> prepare;
  private final Consumer<SimulatedCluster> onceSettled;
  private final Predicate<Throwable> isExpected;

  /**
   * An action of a scenario, and how its call has ended.
   *
   * @param value what the call has returned. Empty unless it has succeeded with a value other than
   *     null
   * @param start in the run's virtual time
   */
  public record Attempt<A, V>(
      A action, SimulatedCluster.Outcome outcome, Optional<V> value, Duration start, Duration end) {
    /** Whether this call certainly took effect before another began. */
    public boolean precedes(Attempt<?, ?> other) {
      return outcome == SimulatedCluster.Outcome.SUCCEEDED && end.compareTo(other.start) < 0;
    }
  }

  private Simulation(
      Nodes.Setup setup,
      Consumer<SimulatedCluster> prepare,
      Consumer<SimulatedCluster> onceSettled,
      Predicate<Throwable> isExpected) {
    this.setup = setup;
    this.prepare = prepare;
    this.onceSettled = onceSettled;
    this.isExpected = isExpected;
  }

  /** Simulates a cluster with this many members, named {@code n1}, {@code n2} and so on. */
  public static Simulation of(int members) {
    checkArgument(members > 0, "A cluster needs at least one member.");
    Nodes.Setup setup = new Nodes.Setup(CommitSlice.CATALOG, members, node -> {}, peers -> peers);
    return new Simulation(setup, cluster -> {}, cluster -> {}, thrown -> false);
  }

  /** Adds a call that must succeed before the first step and the first incident of each run. */
  public Simulation setUp(Function<Database, CompletableFuture<?>> call) {
    return new Simulation(
        setup,
        prepare.andThen(cluster -> cluster.await(call.apply(cluster.database()))),
        onceSettled,
        isExpected);
  }

  /**
   * Adds a check that runs once all incidents and calls have ended, but before the members restart.
   * Check watches here: each one whose node has not crashed has delivered the latest state by then,
   * and the restart ends it.
   */
  public Simulation onceSettled(Consumer<SimulatedCluster> check) {
    return new Simulation(setup, prepare, onceSettled.andThen(check), isExpected);
  }

  /**
   * Makes an exception of the application count as a refusal, such as one for a duplicate name. By
   * default, any exception that a function or a watch's listener throws fails the run.
   */
  public Simulation expecting(Class<? extends Exception> refusal) {
    return new Simulation(setup, prepare, onceSettled, isExpected.or(refusal::isInstance));
  }

  /** For Pawl's own secret store, which replaces transactions with its commands. */
  @VisibleForTesting
  Simulation withCatalog(Catalog catalog) {
    return with(new Nodes.Setup(catalog, setup.members(), setup.onStart(), setup.peers()));
  }

  /** Attaches something to each process as it starts, such as a server or a periodic task. */
  @VisibleForTesting
  Simulation onStart(Consumer<SimulatedNode> attach) {
    return with(
        new Nodes.Setup(
            setup.catalog(), setup.members(), setup.onStart().andThen(attach), setup.peers()));
  }

  @VisibleForTesting
  Simulation withPeers(UnaryOperator<Peers> peers) {
    return with(new Nodes.Setup(setup.catalog(), setup.members(), setup.onStart(), peers));
  }

  private Simulation with(Nodes.Setup changed) {
    return new Simulation(changed, prepare, onceSettled, isExpected);
  }

  /**
   * Starts a new cluster, and takes it through a scenario. Each action starts on a random node, and
   * <b>does not wait for earlier ones</b>: half of them start together with the previous one, and
   * the others up to a second later. Both functions run on the simulation's thread, so collect
   * jqwik's statistics afterwards.
   *
   * @param call starts one action, while incidents may be under way
   * @param verify makes the application's own checks, given the attempts in the order of the
   *     scenario. By then, all incidents and calls have ended, every member has restarted, and up
   *     to two old keys have been retired
   */
  public <A, V> void run(
      Scenario<A> scenario,
      BiFunction<Database, A, CompletableFuture<? extends V>> call,
      BiConsumer<SimulatedCluster, List<Attempt<A, V>>> verify) {
    List<CompletableFuture<Attempt<A, V>>> attempts = new ArrayList<>();
    drive(
        scenario,
        (cluster, action) -> attempts.add(attempt(cluster, action, call)),
        cluster -> verify.accept(cluster, attempts.stream().map(cluster::await).toList()));
  }

  private static <A, V> CompletableFuture<Attempt<A, V>> attempt(
      SimulatedCluster cluster,
      A action,
      BiFunction<Database, A, CompletableFuture<? extends V>> call) {
    Duration start = cluster.now();
    AtomicReference<V> value = new AtomicReference<>();
    return cluster
        .start(db -> call.apply(db, action).thenAccept(value::set))
        .thenApply(
            outcome ->
                new Attempt<>(
                    action, outcome, Optional.ofNullable(value.get()), start, cluster.now()));
  }

  /** Like {@link #drive(Scenario, BiConsumer, Consumer)}, with only the simulation's own checks. */
  public <A> void drive(Scenario<A> scenario, BiConsumer<SimulatedCluster, A> perform) {
    drive(scenario, perform, cluster -> {});
  }

  /**
   * Like {@link #run}, but each action controls the cluster, and can inject incidents or wait. An
   * action that waits for its calls keeps them from overlapping with later ones, which hides races.
   */
  public <A> void drive(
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
    Consumer<Throwable> failUnlessExpected =
        thrown -> {
          if (thrown instanceof Fault || !isExpected.test(thrown)) {
            world.fail(new AssertionError("A watch has ended with " + thrown, thrown));
          }
        };
    Nodes.Setup checked = onStart(node -> node.onWatchFailure(failUnlessExpected)).setup;
    SimulatedCluster cluster = new SimulatedCluster(world, checked, isExpected);
    prepare.accept(cluster);
    for (Scenario.Step<A> step : scenario.steps()) {
      step.incidents().forEach(cluster::inject);
      world.record("test", step.action());
      perform.accept(cluster, step.action());
      if (world.random().nextBoolean()) {
        cluster.await(world.time().after(world.upTo(MAX_PAUSE)));
      }
    }
    cluster.settle();
    onceSettled.accept(cluster);
    cluster.checkMembers();
    verify.accept(cluster);
    cluster.settle();
  }
}
