// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One run: clients and an operator use a cluster while faults come and go, and then the outcome is
 * checked. The checks rely only on what the services return and on what the members propose.
 */
final class Simulation {
  /** Long enough for abandoned attempts to stop retrying, and for their proposals to arrive. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(30);

  private Simulation() {}

  /**
   * Runs the simulation that the world's seed determines.
   *
   * @throws AssertionError if a guarantee is violated, or a call never completes
   */
  static void run(World world) {
    SimulatedCluster cluster = new SimulatedCluster(world);
    Client client = new Client(world, cluster);
    Operator operator = new Operator(world, client);
    Workload workload = new Workload(world, client, operator);
    FaultInjector faults = new FaultInjector(world, cluster);

    cluster.bootstrap();
    world.time().await(operator.setUp());
    CompletableFuture<Void> clients = workload.run();
    BooleanSupplier isBusy = () -> !clients.isDone();
    world
        .time()
        .await(
            CompletableFuture.allOf(clients, operator.runWhile(isBusy), faults.runWhile(isBusy)));
    world.time().await(world.time().after(SETTLING_TIME));

    List<History> histories = workload.histories();
    cluster.checkNoncesAreUnique();
    histories.forEach(History::checkExactlyOnce);
    histories.forEach(History::checkLinearizability);
    histories.forEach(History::checkRevocation);
    histories.stream()
        .flatMap(History::appliedInDoubt)
        .forEach(call -> world.record(Event.IN_DOUBT_WRITE_APPLIED, call));
  }
}
