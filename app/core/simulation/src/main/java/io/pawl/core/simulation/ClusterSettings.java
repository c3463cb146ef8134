// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.ports.peers.Peers;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The settings of a [Simulation] for the cluster of each run. The fields are mutable, but a
/// simulation changes only a new [#copy], before it shares that copy.
final class ClusterSettings {
  final int members;

  /// Empty if the stores are in memory.
  List<Engine> engines = List.of();

  /// Lets a test intercept each process's requests to the other members.
  UnaryOperator<Peers> wrapPeers = UnaryOperator.identity();

  /// Receives each process once it has started.
  Consumer<SimulatedNode> onStart = _ -> {};

  /// Whether the test is [expecting][Simulation#expecting] an exception of the application.
  Predicate<Throwable> isExpected = _ -> false;

  boolean showsInternals;

  ClusterSettings(int members) {
    this.members = members;
  }

  List<String> nodeNames() {
    return IntStream.rangeClosed(1, members).mapToObj(n -> "n" + n).toList();
  }

  ClusterSettings copy() {
    ClusterSettings copy = new ClusterSettings(members);
    copy.engines = engines;
    copy.wrapPeers = wrapPeers;
    copy.onStart = onStart;
    copy.isExpected = isExpected;
    copy.showsInternals = showsInternals;
    return copy;
  }
}
