// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.Platform;
import io.pawl.core.internal.node.lifecycle.Suspension;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.refusal.Advice;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initializes a cluster automatically. There is no operator to confirm that no cluster exists yet,
 * so two rules prevent a second one. Only the node whose address sorts first may initialize a
 * cluster, and only after every peer has responded that it has none.
 */
record Bootstrapper(NodeResources node, Supervisor supervisor, ClusterSetup setup) {
  private static final Logger LOG = LoggerFactory.getLogger(Bootstrapper.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int CHUNK_BYTES = 1 << 20;

  void initialize(Duration timeout) {
    await(timeout, this::tryToInitialize);
  }

  void awaitReady(Duration timeout) {
    await(timeout, Optional::empty);
  }

  private synchronized Optional<String> tryToInitialize() {
    NodeState state = supervisor.lifecycle().state();
    if (state instanceof NodeState.Suspended suspended && node.settings().isStandalone()) {
      resume(suspended.member());
      return Optional.of("The recovered cluster is starting.");
    }
    if (state instanceof NodeState.Active active
        && active.self().isJoining()
        && node.settings().isStandalone()) {
      throw notStandalone("a node that is joining a cluster");
    }
    if (!(state instanceof NodeState.Empty)) {
      // Wait for a second member. If the only member lost its data, its peers would not know that
      // the cluster had existed, and would agree to a new, empty one.
      boolean isAlone =
          supervisor.serving().filter(it -> it.log().members().size() > 1).isEmpty()
              && !node.settings().otherNodes().isEmpty();
      return isAlone
          ? Optional.of(
              "Waiting for a cluster of at least two members. Start the peers, or list only this node.")
          : Optional.empty();
    }
    Optional<String> obstacle = obstacle();
    if (obstacle.isEmpty()) {
      node.directory().requireNoUnrecordedMember();
      LOG.info("Starting an empty cluster in {}.", node.settings().data());
      setup.initializeUnopposed(/* backup= */ Optional.empty());
    }
    return obstacle.or(() -> Optional.of("The new cluster is starting."));
  }

  /**
   * Recovers a standalone node whose directory was copied or moved, which loses no write. Throws if
   * the member is damaged or belongs to a larger cluster. Waiting would not help, because a
   * standalone node has no peers to rejoin.
   */
  private void resume(Suspension member) {
    int size = member.log().members().size();
    if (size > 1) {
      throw notStandalone("a cluster of %s members".formatted(size));
    }
    if (!member.role().hasCompleteLog()) {
      throw damaged(member);
    }
    LOG.warn(
        "{} was copied or moved, or its recovery was interrupted. Continuing under new keys.",
        node.settings().data());
    var unused = setup.recover(/* force= */ false, state -> {});
  }

  private Fault notStandalone(String owner) {
    return ClusterError.NODE_NOT_READY.fault(
        "%s belongs to %s, but this node is standalone. %s",
        node.settings().data(), owner, Advice.CONFIGURE_PEERS.text());
  }

  /**
   * Returns the error for a damaged member. If the store of a previous engine still exists, the
   * error advises switching back to that engine first, because a forced recovery would not read
   * that store.
   */
  private Fault damaged(Suspension member) {
    Optional<String> engine = node.directory().filesOf(member.identity()).previousEngine();
    return engine.isPresent()
        ? ClusterError.NODE_NOT_READY.fault(
            "The new engine cannot build its store, because the log or the snapshot is damaged. First start this node with the engine %s, whose store may repair them.",
            engine.get())
        : ClusterError.NODE_NOT_READY.fault(
            "%s %s", member.reason(), Advice.START_WITHOUT_INITIALIZING.text());
  }

  /** Repeats a step, which returns what it is waiting for, until the node is ready. */
  private void await(Duration timeout, Supplier<Optional<String>> step) {
    poll(
        timeout,
        "This node is not ready",
        () -> Stream.concat(step.get().stream(), supervisor.checkReadiness().stream()).toList());
  }

  /** Repeats a step until it returns no problems. */
  private void poll(Duration timeout, String failure, Supplier<List<String>> step) {
    Stopwatch elapsed = Stopwatch.createStarted();
    while (true) {
      supervisor.requireRunning();
      List<String> problems = step.get();
      if (problems.isEmpty()) {
        return;
      }
      if (elapsed.elapsed().compareTo(timeout) >= 0) {
        throw ClusterError.NODE_NOT_READY.fault(
            "%s after %s. %s", failure, elapsed, String.join(" ", problems));
      }
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
  }

  /**
   * Restores a backup as a new cluster. The timeout covers only the wait for the peers to agree, so
   * nothing has changed if it expires.
   */
  void restore(Path backup, Duration timeout) {
    if (!Files.isRegularFile(backup) || !Files.isReadable(backup)) {
      throw RequestError.FILE_UNREADABLE.fault("%s is not a readable file.", backup);
    }
    Optional<String> deference = deference();
    if (deference.isPresent()) {
      throw CoreError.INPUT_MALFORMED.fault("Cannot restore on this node. %s", deference.get());
    }
    poll(timeout, "The restore has not started", () -> tryToRestore(backup).stream().toList());
  }

  private synchronized Optional<String> tryToRestore(Path backup) {
    if (!(supervisor.lifecycle().state() instanceof NodeState.Empty)) {
      throw ClusterError.ALREADY_INITIALIZED.fault(
          "Nothing was restored, because %s already has a cluster. Use an empty directory. %s",
          node.settings().data(), Advice.START_WITHOUT_INITIALIZING.text());
    }
    Optional<String> objection = objection();
    if (objection.isEmpty()) {
      restoreFrom(backup);
    }
    return objection;
  }

  private void restoreFrom(Path backup) {
    try (InputStream in = Files.newInputStream(backup)) {
      for (long offset = 0; offset <= Files.size(backup); offset += CHUNK_BYTES) {
        setup.receiveBackup(offset, Bytes.wrap(in.readNBytes(CHUNK_BYTES)));
      }
      setup.initializeUnopposed(
          Optional.of(new Platform.Backup(/* keepCredentials= */ false, state -> List.of())));
    } catch (IOException e) {
      throw RequestError.FILE_UNREADABLE.fault(e, "%s: %s.", backup, e);
    } catch (Fault fault) {
      String workingCopy = node.directory().source().toString();
      throw fault.reworded(text -> text.replace(workingCopy, backup.toString()));
    }
  }

  /** Why this node must not start a cluster now. */
  private Optional<String> obstacle() {
    return deference().or(this::objection);
  }

  /**
   * Returns a message that names the only node that may start a cluster, or empty if that is this
   * node. It is the node whose address sorts first.
   */
  private Optional<String> deference() {
    String self = node.settings().http().advertised().toString();
    return node.settings().otherNodes().stream()
        .filter(other -> other.compareTo(self) < 0)
        .min(Comparator.naturalOrder())
        .map("Only %s may start a cluster."::formatted);
  }

  /** The first objection of a peer to a new cluster. A peer that does not respond objects. */
  private Optional<String> objection() {
    return node.settings().otherNodes().stream()
        .flatMap(
            it -> node.peers().objectionToNewCluster(it, node.settings().join()).join().stream())
        .findFirst();
  }
}
