// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.node.frontend.Initializer;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Starts a cluster without an operator, who would know whether one exists. Peers start at most one
 * between them, and none while any of them has a member.
 */
record Bootstrapper(NodeResources node, Supervisor supervisor, Initializer setup) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int CHUNK_BYTES = 1 << 20;

  void initialize(Duration timeout) {
    await(timeout, this::tryToInitialize);
  }

  void awaitReady(Duration timeout) {
    await(timeout, Optional::empty);
  }

  private synchronized Optional<String> tryToInitialize() {
    if (!(supervisor.lifecycle().state() instanceof NodeState.Empty)) {
      // The peers could not tell the loss of the only member from a cluster that never existed.
      boolean isAlone =
          supervisor.serving().filter(it -> it.log().members().size() > 1).isEmpty()
              && !node.settings().otherNodes().isEmpty();
      return isAlone
          ? Optional.of(
              "Waiting for a cluster of at least two members. Start a peer, or list only this node.")
          : Optional.empty();
    }
    Optional<String> obstacle = obstacle();
    if (obstacle.isEmpty()) {
      var unused = setup.initialize();
    }
    return obstacle.or(() -> Optional.of("The new cluster is starting."));
  }

  /** Repeats a step, which returns what it is waiting for, until the node is ready. */
  private void await(Duration timeout, Supplier<Optional<String>> step) {
    Stopwatch elapsed = Stopwatch.createStarted();
    while (true) {
      supervisor.requireRunning();
      List<String> problems =
          Stream.concat(step.get().stream(), supervisor.observe().problems().stream()).toList();
      if (problems.isEmpty()) {
        return;
      }
      if (elapsed.elapsed().compareTo(timeout) >= 0) {
        throw ClusterError.NODE_NOT_READY.fault(
            "This node is not ready after %s. %s", elapsed, String.join(" ", problems));
      }
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
  }

  void restore(Path backup) {
    Optional<String> obstacle = obstacle();
    if (obstacle.isPresent()) {
      throw CoreError.INPUT_MALFORMED.fault("Cannot restore on this node. %s", obstacle.get());
    }
    try (InputStream in = Files.newInputStream(backup)) {
      for (long offset = 0; offset <= Files.size(backup); offset += CHUNK_BYTES) {
        setup.receiveBackup(offset, Bytes.wrap(in.readNBytes(CHUNK_BYTES)));
      }
    } catch (IOException e) {
      throw RequestError.FILE_UNREADABLE.fault(e, "%s: %s.", backup, e);
    }
    var unused = setup.restore(/* keepCredentials= */ false, state -> List.of());
  }

  /** Why this node must not start a cluster now. */
  private Optional<String> obstacle() {
    List<String> others = node.settings().otherNodes();
    String self = node.settings().http().advertised().toString();
    Optional<String> lowest =
        others.stream().filter(it -> it.compareTo(self) < 0).sorted().findFirst();
    if (lowest.isPresent()) {
      return Optional.of("Only %s may start a cluster.".formatted(lowest.get()));
    }
    return others.stream()
        .flatMap(
            it -> node.peers().objectionToNewCluster(it, node.settings().join()).join().stream())
        .findFirst();
  }
}
