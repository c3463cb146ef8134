// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import static java.util.Objects.requireNonNull;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the changes of this node's readiness and of its cluster, by comparing successive
/// observations. A state that lasts less than the interval between two observations may go
/// unnoticed.
public final class NodeObserver {
  private static final Logger LOG = LoggerFactory.getLogger(NodeObserver.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /// For this many observations after startup, not being ready is normal and is not logged.
  private static final int STARTUP_OBSERVATIONS = 10;

  /// What the node knows at one moment.
  ///
  /// @param problems why the node fails its readiness probe
  /// @param cluster empty while no member is serving
  /// @param vitals what to tell the application, whose problems also name any absent members
  public record Observation(
      List<ReadinessProblem> problems, Optional<ClusterObservation> cluster, Vitals vitals) {
    public static Observation notServing(Fault refusal) {
      String reason = requireNonNull(refusal.getMessage());
      ReadinessProblem problem = ReadinessProblem.Kind.NOT_SERVING.because(reason);
      return new Observation(List.of(problem), Optional.empty(), Vitals.notServing(problem));
    }
  }

  private final Supplier<Observation> nextObservation;
  private final Consumer<Error> onError;

  // These need no lock, because observations never overlap.
  private long observationCount;
  private Optional<List<ReadinessProblem>> loggedProblems = Optional.empty();
  private Optional<ClusterObservation> lastCluster = Optional.empty();

  /// @param onError must halt the node
  public NodeObserver(Supplier<Observation> nextObservation, Consumer<Error> onError) {
    this.nextObservation = nextObservation;
    this.onError = onError;
  }

  /// Observes until the result is closed. That takes a thread of its own, because an observation
  /// can wait for a quorum or for the disk.
  public AutoCloseable start(ThreadOwner threads) {
    return threads.repeat(
        threads.pool(ThreadRole.OBSERVER, 1), Duration.ZERO, INTERVAL, this::observe);
  }

  private void observe() {
    Observation now;
    try {
      now = nextObservation.get();
    } catch (RuntimeException e) {
      // A member that is being stopped can fail in any way. The next observation tells why.
      LOG.debug("Cannot observe this node.", e);
      return;
    } catch (Error e) {
      onError.accept(e);
      return;
    }
    if (now.cluster().isPresent()) {
      for (ClusterChanges.Change change :
          ClusterChanges.between(lastCluster, now.cluster().get())) {
        LOG.atLevel(change.level()).log(change.message());
      }
      lastCluster = now.cluster();
    }
    logReadiness(now.problems());
  }

  /// Logs the problems, or that there are none, unless that was the last thing logged.
  private void logReadiness(List<ReadinessProblem> problems) {
    boolean isStarting = ++observationCount <= STARTUP_OBSERVATIONS && loggedProblems.isEmpty();
    Optional<List<ReadinessProblem>> withoutProgress =
        Optional.of(problems.stream().map(ReadinessProblem::withoutProgress).toList());
    if (withoutProgress.equals(loggedProblems) || (isStarting && !problems.isEmpty())) {
      return;
    }
    loggedProblems = withoutProgress;
    if (problems.isEmpty()) {
      LOG.info("This node is ready.");
    } else {
      LOG.warn(
          "This node is not ready. {}", String.join(" ", ReadinessProblem.messagesOf(problems)));
    }
  }
}
