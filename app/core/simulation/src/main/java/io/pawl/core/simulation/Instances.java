// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import io.pawl.core.CheckedFunction;
import io.pawl.core.Database;
import io.pawl.domain.fault.Fault;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The instances of an application, one in each process of a [simulated
/// cluster][Simulation#hosting]. An instance starts with its node, and loses its memory and its
/// watches when that node crashes. Use this object for one run at a time.
///
/// ```java
/// Instances<Gate> gates = Instances.of(Gate::new);
/// Simulation.of(3)
///     .hosting(gates)
///     .run(keys, (db, key) -> gates.on(db).admits(key), (cluster, attempts) -> ...);
/// ```
///
/// @param <S> the application. If it is [AutoCloseable], it is closed once its node has stopped or
///   the run has ended. It can no longer use the database then
public final class Instances<S> {
  private static final Duration RESTART_DELAY = Duration.ofSeconds(1);

  private final CheckedFunction<Database, S, ?> factory;

  /// Includes the processes that have exited, until the run ends.
  private final Map<Database, Instance> instances = new LinkedHashMap<>();

  private Instances(CheckedFunction<Database, S, ?> factory) {
    this.factory = factory;
  }

  /// Returns the instances that a factory starts.
  ///
  /// @param factory may open watches and make calls. It cannot wait for a watch's first result, so
  ///   fill a cache with a read before you watch. If an incident makes it throw a [Fault], even a
  ///   wrapped one, it runs again a second later, as a supervisor would restart it. Any other
  ///   exception fails the run
  public static <S> Instances<S> of(CheckedFunction<Database, S, ?> factory) {
    return new Instances<>(requireNonNull(factory));
  }

  /// Returns the instance that uses this database, and waits for it if it is still starting.
  ///
  /// @throws Fault `STORE_CLOSED` if its node has stopped
  public S on(Database database) {
    Instance instance = instances.get(database);
    checkArgument(
        instance != null,
        "No instance uses this database. Pass the instances to Simulation.hosting, and run the simulation that it returns.");
    instance.node.checkCaller();
    return instance.await().orElseThrow(instance.node::exitFault);
  }

  /// Returns the instances of all running nodes, and waits for those that are still starting.
  public List<S> all() {
    checkState(
        !instances.isEmpty(),
        "Instances exist only during a run. Pass them to Simulation.hosting, and check them in onceSettled.");
    return List.copyOf(instances.values()).stream().flatMap(it -> it.await().stream()).toList();
  }

  /// Attaches an instance to a new process. It starts after the setup, and stops with its process.
  void startOn(SimulatedNode node) {
    Instance instance = new Instance(node);
    checkState(
        instances.putIfAbsent(node.database(), instance) == null,
        "The simulation already hosts these instances. Call hosting only once for them.");
    node.world().endOfSetUp().thenRun(instance::requestStart);
    node.exit().thenRun(() -> node.world().threads().fork(instance::stop));
    node.world().closeAtEnd(() -> instances.remove(node.database()));
    node.world().stopAtEnd(instance::stop);
  }

  /// The application in one process.
  private final class Instance {
    private final SimulatedNode node;

    /// The timeline leaves out the start of the first instances, which every run has.
    private final boolean isRestart;

    /// Empty until the factory has returned, and again once the instance has stopped.
    private Optional<S> application = Optional.empty();

    private boolean isStartRequested;

    Instance(SimulatedNode node) {
      this.node = node;
      this.isRestart = node.world().endOfSetUp().isDone();
    }

    void requestStart() {
      if (!isStartRequested) {
        isStartRequested = true;
        node.execute(this::tryToStart);
      }
    }

    private void tryToStart() {
      try {
        node.world()
            .callers()
            .runAs(
                "the application", () -> application = Optional.of(factory.apply(node.database())));
      } catch (Exception e) {
        node.world().record(node, "the application's start " + Timeline.describeEnd(null, e));
        requireCausedByIncident(e);
        node.system().schedule(RESTART_DELAY, this::tryToStart);
        return;
      }
      if (!node.isRunning()) {
        stop(); // The node stopped while the factory ran.
      } else if (isRestart) {
        node.world().record(node, "the application restarts");
      }
    }

    /// Waits for the application, or returns empty if the node has stopped. If the setup asks for
    /// the application, this starts it early.
    Optional<S> await() {
      requestStart();
      node.world().time().runUntil(() -> application.isPresent() || !node.isRunning());
      return application;
    }

    void stop() {
      Optional<S> stopped = application;
      application = Optional.empty();
      if (stopped.isPresent() && stopped.get() instanceof AutoCloseable closeable) {
        try {
          closeable.close();
        } catch (Exception e) {
          requireCausedByIncident(e);
        }
      }
    }

    private void requireCausedByIncident(Exception thrown) {
      if (!ExpectedFailures.isOutage(thrown)) {
        throw new IllegalStateException(
            "The application on %s has thrown %s".formatted(node, thrown), thrown);
      }
    }
  }
}
