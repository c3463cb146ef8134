// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static io.pawl.core.internal.node.lifecycle.Simulation.TO_COMPLETION;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.peers.MemberStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The operator of a [Simulation], who makes mistakes and acts on what the nodes say.
final class SimulatedOperator {
  static final String NEEDLESS_REMOVAL =
      "the nodes that ask for the removal of a member whose data they hold";

  /// The operator keeps the latest cluster, and `pawl recover` names its newest log.
  private static final Comparator<MemberStatus> BEST_TO_RECOVER =
      Comparator.comparingLong((MemberStatus it) -> it.cluster().low())
          .thenComparing(it -> it.log().last(), LogPosition.BY_RECENCY)
          .thenComparing(it -> it.log().role().hasCompleteLog());

  /// Whether some data was destroyed, or is on a disk that its node no longer uses.
  boolean hasLostData;

  private final Simulation simulation;
  private final List<SimulatedNode> nodes;
  private final SimulatedRaft raft;

  /// The ID in the deployment's configuration.
  private ExpectedDatabase intended = SimulatedNode.ANY_DATABASE;

  SimulatedOperator(Simulation simulation, List<SimulatedNode> nodes, SimulatedRaft raft) {
    this.simulation = simulation;
    this.nodes = nodes;
    this.raft = raft;
  }

  /// Restarts every node with an ID.
  void configureAll(DatabaseId id) {
    intended = new ExpectedDatabase(Optional.of(id));
    nodes.forEach(node -> node.expected = intended);
    nodes.forEach(SimulatedNode::restart);
  }

  /// Adopts the ID of a node's database, but leaves the other nodes with the old one for now.
  void configureOnly(SimulatedNode node) {
    intended = new ExpectedDatabase(node.lifecycle().cluster().map(ClusterId::database));
    node.expected = intended;
    node.restart();
  }

  /// Does nothing in a deployment that uses no ID.
  private void announce(DatabaseId id) {
    if (intended.id().isPresent()) {
      configureAll(id);
    }
  }

  void loseDisk(SimulatedNode node) {
    node.loseDisk();
    hasLostData = true;
  }

  void startOnWrongPath(SimulatedNode node) {
    node.unmount();
    node.restart();
    hasLostData = true;
  }

  void createIfEmpty(SimulatedNode node) {
    node.createIfEmpty();
    node.restart();
  }

  void createAndAdopt(SimulatedNode node) {
    startOnWrongPath(node);
    node.expected = new ExpectedDatabase(node.createIfEmpty());
    node.restart();
  }

  /// Does one of the things that a node's messages mention, without heeding any condition that they
  /// attach to it.
  void followAnyAdvice(SimulatedNode node, int choice) {
    String messages = messagesOf(node);
    List<Runnable> steps =
        ImmutableMap.<String, Runnable>of(
                "`NodeBuilder.create`",
                () -> createIfEmpty(node),
                "`NodeBuilder.restore`",
                () -> restore(node),
                "`NodeBuilder.recover`",
                () -> simulation.recover(node, /* force= */ false),
                "`Database.removeMember`",
                () -> simulation.remove(node),
                "(?i)forc(e|ing)",
                () -> forceRecovery(node),
                "empty (data director|one)|move the directory away",
                () -> moveDataAway(node))
            .entrySet()
            .stream()
            .filter(step -> Pattern.compile(step.getKey()).matcher(messages).find())
            .map(Map.Entry::getValue)
            .toList();
    if (!steps.isEmpty()) {
      steps.get(Math.floorMod(choice, steps.size())).run();
    }
  }

  private String messagesOf(SimulatedNode node) {
    if (!node.isUp()) {
      return node.startFailure.map(Fault::getMessage).orElse("");
    }
    return String.join(
        " ",
        node.process().refusal().map(Fault::getMessage).orElse(""),
        node.lifecycle().isServing() ? "" : node.lifecycle().refusal().getMessage(),
        node.lifecycle().joinProgress(),
        simulation.adviceFor(node));
  }

  /// The backup is older than every write, so restoring it is much like creating a database.
  private void restore(SimulatedNode node) {
    node.createIfEmpty().ifPresent(this::announce);
  }

  private void moveDataAway(SimulatedNode node) {
    node.moveDataAway();
    node.restart();
    hasLostData = true;
  }

  /// Leaves a node alone that runs another database than the deployment's.
  void forceRecovery(SimulatedNode node) {
    if (!node.isIdle() || !node.expected.equals(intended)) {
      return;
    }
    simulation.recover(node, /* force= */ true);
    node.advance(TO_COMPLETION);
    node.lifecycle()
        .cluster()
        .filter(it -> !intended.accepts(it))
        .map(ClusterId::database)
        .ifPresent(this::announce);
  }

  /// Gives every node its volume, its KEK and the right configuration.
  void correctMistakes() {
    for (SimulatedNode node : nodes) {
      node.hasKek = true;
      node.peers = Simulation.EVERYONE;
      if (!node.isMounted() || node.isStandalone || !node.expected.equals(intended)) {
        node.crash();
        node.mount();
        node.isStandalone = false;
        node.expected = intended;
      }
    }
  }

  /// Takes the next step that the nodes and the documentation advise, once all faults have ended.
  void followAdvice() {
    List<SimulatedNode> refused = nodes.stream().filter(it -> !it.isUp()).toList();
    if (!refused.isEmpty()) {
      assertThat(refused).allMatch(it -> messagesOf(it).contains("move the directory away"));
      refused.forEach(SimulatedNode::moveDataAway);
    } else if (nodes.stream().anyMatch(simulation::hasQuorum)) {
      removeLostMembers();
      nodes.stream().filter(this::advisesEmptyDirectory).toList().forEach(SimulatedNode::loseDisk);
    } else {
      nodes.stream()
          .filter(it -> it.status().isPresent())
          .max(Comparator.comparing(it -> it.status().orElseThrow(), BEST_TO_RECOVER))
          .ifPresentOrElse(this::recover, this::startAfresh);
    }
  }

  private void removeLostMembers() {
    List<SimulatedNode> waiting =
        nodes.stream().filter(it -> messagesOf(it).contains("`Database.removeMember`")).toList();
    assertThat(waiting)
        .as(NEEDLESS_REMOVAL)
        .noneMatch(it -> it.membersOnDisk().stream().anyMatch(messagesOf(it)::contains));
    waiting.forEach(simulation::remove);
  }

  private void startAfresh() {
    assertThat(raft.acknowledged().signum() > 0 && !hasLostData).as("data is missing").isFalse();
    raft.acceptLoss();
    nodes.forEach(SimulatedNode::loseDisk);
    restore(nodes.get(0));
  }

  private void recover(SimulatedNode node) {
    simulation.recover(node, /* force= */ false);
    node.advance(TO_COMPLETION);
    Optional<Fault> refusal = node.process().refusal();
    if (refusal.isPresent()) {
      assertThat(hasLostData || nodes.stream().anyMatch(SimulatedNode::hasInterruptedRejoin))
          .as("--force is needed only after damage or during a rejoin, not for: %s", refusal)
          .isTrue();
      raft.acceptLoss();
      forceRecovery(node);
      nodes.stream().filter(it -> !it.equals(node)).forEach(SimulatedNode::loseDisk);
    }
  }

  private boolean advisesEmptyDirectory(SimulatedNode node) {
    if (node.lifecycle().state() instanceof NodeState.Halted halted) {
      return halted.reason().sentinel() == LogError.MEMBER_REMOVED;
    }
    String advice = node.lifecycle().refusal().detail() + simulation.adviceFor(node);
    return !simulation.hasQuorum(node)
        && (advice.contains("empty data director") || advice.contains("Replace its disk"));
  }
}
