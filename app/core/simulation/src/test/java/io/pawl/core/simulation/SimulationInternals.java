// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Task;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.ports.testkit.VirtualTime;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Lets the secret store's tests use what the simulation's API hides. The secret store has its own
 * commands instead of transactions, and attaches a server to each replica.
 */
public final class SimulationInternals {
  private SimulationInternals() {}

  /** One process of a member, from its start to its exit. */
  public record NodeProcess(SimulatedNode node) {
    public Replica replica() {
      return node.replica();
    }

    /** Runs a task periodically, until this process exits. */
    public void repeat(Task task) {
      node.repeat(task);
    }

    /** Runs a task shortly, unless this process exits first. */
    public void execute(Runnable task) {
      node.execute(task);
    }

    /** Reports each proposal of this process, whether or not it is ever appended. */
    public void onProposal(BiConsumer<Proposal, CompletableFuture<Result>> listener) {
      node.onProposal(listener);
    }

    public CompletableFuture<Void> exit() {
      return node.exit();
    }

    /** The node's name, such as {@code n1}. */
    @Override
    public String toString() {
      return node.toString();
    }
  }

  /** Simulates a cluster with this catalog, and reports each of its processes as it starts. */
  public static Simulation simulate(int members, Catalog catalog, Consumer<NodeProcess> onStart) {
    return Simulation.of(members)
        .showingInternals()
        .withCatalog(catalog)
        .onStart(node -> onStart.accept(new NodeProcess(node)));
  }

  /** A random running process. If none runs, one that is down. */
  public static NodeProcess anyProcess(SimulatedCluster cluster) {
    return new NodeProcess(cluster.anyNode());
  }

  public static VirtualTime timeOf(SimulatedCluster cluster) {
    return cluster.time();
  }
}
