// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.exploration;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import io.pawl.domain.exploration.Protocol.Decision;
import io.pawl.domain.exploration.Protocol.Step;
import io.pawl.domain.exploration.World.Phase;
import io.pawl.domain.exploration.World.Session;
import io.pawl.domain.registry.WriterRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An explicit-state model checker. It searches breadth-first, so a counterexample is as short as
/// possible.
final class Exploration {
  /// An invariant or an action property, which is checked on every transition.
  private interface Property {
    boolean holds(Configuration configuration, World before, World after);
  }

  /// The properties that `WriterRegistry.tla` defines and documents, by name.
  private static final Map<String, Property> PROPERTIES =
      ImmutableMap.of(
          "NoNonceReuse",
          (configuration, before, after) -> !after.reused(),
          "OneHolderPerEpoch",
          (configuration, before, after) ->
              holders(after).map(Session::epoch).distinct().count() == holders(after).count(),
          "RegisteredBeforeUse",
          (configuration, before, after) ->
              after.spent().stream()
                  .allMatch(used -> used.nonce().epoch().value() <= after.lastEpoch()),
          "HoldersOwnTheSlot",
          Exploration::holdersOwnTheSlot,
          "RowsOnlyAdvance",
          (configuration, before, after) ->
              before.row().isEmpty() || advances(before.row().get(), after.row()));

  /// A violated property, and a shortest trace that violates it.
  record Violation(String property, List<Step> steps) {
    @Override
    public String toString() {
      return steps.stream().map(step -> step.description().get()).collect(Collectors.joining("\n"));
    }
  }

  /// The result of a search, with the statistics that TLC reports.
  ///
  /// @param distinct the number of distinct states
  /// @param generated the number of transitions, plus one for the initial state
  /// @param depth the number of states on the shortest path to the most distant state
  /// @param steps the names of the actions that were taken
  record Report(
      long distinct, long generated, int depth, Set<String> steps, Optional<Violation> violation) {}

  private record Edge(World from, Step step) {}

  private final Configuration configuration;
  private final Protocol protocol;
  private final Map<World, Edge> incomingEdges = new HashMap<>();
  private final Set<String> steps = new TreeSet<>();
  private long generated = 1;

  private Exploration(Configuration configuration, Decision decision) {
    this.configuration = configuration;
    this.protocol = new Protocol(configuration, decision);
  }

  static Report of(Configuration configuration, Decision decision) {
    return new Exploration(configuration, decision).run();
  }

  private Report run() {
    World first = World.initial(configuration);
    incomingEdges.put(first, new Edge(first, new Step("Init", () -> "", first)));
    int depth = 0;
    Optional<Violation> violation = Optional.empty();
    List<World> frontier = List.of(first);
    while (!frontier.isEmpty() && violation.isEmpty()) {
      depth++;
      List<World> nextFrontier = new ArrayList<>();
      for (World world : frontier) {
        violation = violation.or(() -> expand(world, nextFrontier));
      }
      frontier = nextFrontier;
    }
    return new Report(incomingEdges.size(), generated, depth, steps, violation);
  }

  private Optional<Violation> expand(World world, List<World> nextFrontier) {
    for (Step step : protocol.next(world)) {
      generated++;
      steps.add(step.name());
      if (incomingEdges.putIfAbsent(step.after(), new Edge(world, step)) == null) {
        nextFrontier.add(step.after());
      }
      for (String property : configuration.properties()) {
        if (!requireNonNull(PROPERTIES.get(property), property)
            .holds(configuration, world, step.after())) {
          return Optional.of(new Violation(property, traceThrough(world, step)));
        }
      }
    }
    return Optional.empty();
  }

  private List<Step> traceThrough(World world, Step last) {
    List<Step> path = new ArrayList<>(List.of(last));
    Edge edge = requireNonNull(incomingEdges.get(world));
    while (!edge.step().name().equals("Init")) {
      path.add(edge.step());
      edge = requireNonNull(incomingEdges.get(edge.from()));
    }
    Collections.reverse(path);
    return path;
  }

  private static Stream<Session> holders(World world) {
    return world.memory().stream().filter(session -> session.phase() == Phase.HOLDING);
  }

  private static boolean holdersOwnTheSlot(Configuration configuration, World before, World after) {
    for (int process = 0; process < after.memory().size(); process++) {
      if (after.memory().get(process).phase() == Phase.HOLDING
          && !after.row().orElseThrow().owner().equals(configuration.node(process))) {
        return false;
      }
    }
    return true;
  }

  private static boolean advances(WriterRow before, Optional<WriterRow> after) {
    return after
        .filter(row -> row.owner().equals(before.owner()))
        .filter(row -> row.firstEpoch().equals(before.firstEpoch()))
        .filter(row -> !before.lastEpoch().isAfter(row.lastEpoch()))
        .isPresent();
  }
}
