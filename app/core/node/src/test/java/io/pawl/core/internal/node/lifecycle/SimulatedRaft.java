// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import io.pawl.core.internal.node.lifecycle.SimulatedLog.Entry;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.RaftMember;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Raft with joint consensus, in which an election or a round of replication is one step. It checks
/// that every leader that commits has all the writes that were acknowledged before by any node with
/// the same configured database ID. Two clusters that both serve under one ID break that as soon as
/// each has committed a write. Nodes without an ID count as having the same one.
///
/// The methods take the nodes that the candidate or the leader can reach.
final class SimulatedRaft {
  static final String SPLIT = "acknowledged writes";

  private final Map<ExpectedDatabase, BigInteger> acknowledged = new HashMap<>();
  private int writes;

  /// Returns a bit for each write that was acknowledged, under whichever ID.
  BigInteger acknowledged() {
    return acknowledged.values().stream().reduce(BigInteger.ZERO, BigInteger::or);
  }

  /// Forgets what nodes without an ID have acknowledged, when an operator accepts its loss. Under
  /// an ID, no loss is acceptable.
  void acceptLoss() {
    acknowledged.remove(SimulatedNode.ANY_DATABASE);
  }

  void elect(SimulatedNode candidate, List<SimulatedNode> reachable) {
    if (candidate.running().isEmpty() || !candidate.log().last().includes(candidate.member())) {
      return;
    }
    List<SimulatedNode> peers = peersOf(candidate, reachable);
    long term = 1 + peers.stream().mapToLong(peer -> peer.log().term).max().orElseThrow();
    List<RaftMember> voters = new ArrayList<>();
    for (SimulatedNode peer : peers) {
      peer.log().term = term;
      peer.isLeader = false;
      if (LogPosition.BY_RECENCY.compare(peer.log().end(), candidate.log().end()) <= 0) {
        voters.add(peer.member());
      }
    }
    candidate.isLeader = candidate.log().last().isQuorum(voters);
  }

  /// Appends a write, and returns whether a quorum has stored it.
  boolean write(SimulatedNode leader, List<SimulatedNode> reachable) {
    if (!leader.isLeader) {
      return false;
    }
    SimulatedLog log = leader.log();
    log.entries.add(log.last().plus(log.term, writes++));
    List<SimulatedNode> followers = followersOf(leader, reachable);
    for (SimulatedNode follower : followers) {
      follower.log().entries = new ArrayList<>(log.entries);
      follower.log().term = log.term;
      follower.isLeader = follower.equals(leader);
    }
    if (!hasQuorum(leader, reachable)) {
      return false;
    }
    // Clients can reach the leader through any of its followers.
    for (SimulatedNode node : followers) {
      ExpectedDatabase id = node.lifecycle().settings().database();
      if (acknowledged.getOrDefault(id, BigInteger.ZERO).andNot(log.last().writes()).signum() > 0) {
        throw new AssertionError("%s commits, but lacks %s.".formatted(node.name, SPLIT));
      }
      acknowledged.put(id, log.last().writes());
    }
    if (!log.last().oldMembers().isEmpty()) {
      log.entries.add(new Entry(log.term, log.last().members(), List.of(), log.last().writes()));
    }
    return true;
  }

  boolean hasQuorum(SimulatedNode leader, List<SimulatedNode> reachable) {
    return leader.isLeader
        && leader
            .log()
            .last()
            .isQuorum(followersOf(leader, reachable).stream().map(SimulatedNode::member).toList());
  }

  /// Adds a member in place of its predecessor, if it has one. Returns the refusal until it is a
  /// member.
  Optional<Sentinel> join(
      SimulatedNode leader, List<SimulatedNode> reachable, SimulatedNode node, boolean wasMember) {
    RaftMember member = node.member();
    if (!commitConfiguration(leader, reachable)) {
      return Optional.of(LogError.NO_LEADER);
    }
    List<RaftMember> members = leader.log().last().members();
    if (members.contains(member)) {
      return Optional.empty();
    }
    if (wasMember) {
      return Optional.of(LogError.MEMBER_REMOVED);
    }
    Optional<Fault> conflict = nameConflict(leader, node);
    if (conflict.isPresent()) {
      return conflict.map(Fault::sentinel);
    }
    Stream<RaftMember> others = members.stream().filter(it -> !it.node().equals(member.node()));
    reconfigure(leader, Stream.concat(others, Stream.of(member)).toList());
    return Optional.of(LogError.MEMBERS_CHANGING);
  }

  static Optional<Fault> nameConflict(SimulatedNode leader, SimulatedNode node) {
    return leader.log().last().members().stream()
        .filter(member -> member.node().equals(node.name))
        .findFirst()
        .flatMap(namesake ->
            Applicant.refusalToReplace(namesake.id(), List.copyOf(node.membersOnDisk())));
  }

  void remove(SimulatedNode leader, List<SimulatedNode> reachable, String name) {
    if (!leader.name.equals(name) && commitConfiguration(leader, reachable)) {
      List<RaftMember> members = leader.log().last().members();
      reconfigure(leader, members.stream().filter(it -> !it.node().equals(name)).toList());
    }
  }

  /// Commits the latest configuration, which takes a second entry after joint consensus.
  private boolean commitConfiguration(SimulatedNode leader, List<SimulatedNode> reachable) {
    if (!write(leader, reachable)) {
      return false;
    }
    return write(leader, reachable);
  }

  private static void reconfigure(SimulatedNode leader, List<RaftMember> members) {
    SimulatedLog log = leader.log();
    log.entries.add(new Entry(log.term, members, log.last().members(), log.last().writes()));
  }

  private static List<SimulatedNode> followersOf(SimulatedNode leader, List<SimulatedNode> nodes) {
    return peersOf(leader, nodes).stream()
        .filter(it -> it.log().term <= leader.log().term)
        .toList();
  }

  /// The running members of a node's latest configuration, including itself.
  private static List<SimulatedNode> peersOf(SimulatedNode node, List<SimulatedNode> nodes) {
    Entry configuration = node.log().last();
    return Stream.concat(Stream.of(node), nodes.stream().filter(it -> !it.equals(node)))
        .filter(it -> it.running().isPresent() && configuration.includes(it.member()))
        .toList();
  }
}
