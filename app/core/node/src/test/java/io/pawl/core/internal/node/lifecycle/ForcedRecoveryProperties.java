// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static io.pawl.core.internal.node.lifecycle.Simulation.TO_COMPLETION;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Promise;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// An operator forces a recovery on any survivor, and then on each node that a refusal names.
final class ForcedRecoveryProperties {
  private static final ClusterId CLUSTER = new ClusterId(2, 2);

  enum Condition {
    INTACT,
    /// Reports its log, but does not respond to the request for a promise.
    NEVER_PROMISES,
    DAMAGED,
    /// Looks intact, but a replay stops after the first entry.
    ALTERED
  }

  record Survivor(Condition condition, int entries) {
    boolean isComplete() {
      return condition == Condition.INTACT || condition == Condition.NEVER_PROMISES;
    }
  }

  @Property(tries = 500)
  void the_advice_ends_in_a_cluster_with_the_writes_of_every_complete_log(
      @ForAll("survivors") List<Survivor> survivors) {
    Remains remains = new Remains(survivors);
    Set<Integer> named = new HashSet<>();
    int node = 0;

    for (var refusal = remains.force(node); refusal.isPresent(); refusal = remains.force(node)) {
      node = Integer.parseInt(refusal.get().detail().replaceAll(".*Recover on n(\\d).*", "$1"));
      assertThat(named.add(node)).as("n%s is named only once", node).isTrue();
      if (survivors.get(node).isComplete()) {
        assertThat(remains.force(node)).as("the refusal of the named node").isEmpty();
        break;
      }
    }

    int recovered = remains.nodes.get(node).log().last().writes().intValue();
    assertThat(survivors).filteredOn(Survivor::isComplete).allMatch(it -> it.entries <= recovered);
  }

  @Example
  void a_refusal_that_the_survey_predicts_stops_no_member() {
    Remains remains =
        new Remains(List.of(new Survivor(Condition.INTACT, 2), new Survivor(Condition.INTACT, 3)));

    assertThat(remains.force(0)).isPresent();

    assertThat(remains.nodes).allMatch(node -> node.lifecycle().isServing());
  }

  @Example
  void a_damaged_member_that_defers_stops_no_other_member() {
    Remains remains =
        new Remains(List.of(new Survivor(Condition.DAMAGED, 2), new Survivor(Condition.INTACT, 3)));

    assertThat(remains.force(0)).get().asString().contains("Recover on n1");

    assertThat(remains.nodes.get(1).lifecycle().isServing()).isTrue();
  }

  @Example
  void an_entry_that_arrives_after_the_survey_is_not_discarded() {
    Survivor intact = new Survivor(Condition.INTACT, 2);
    Remains remains = new Remains(List.of(intact, intact));
    Survey survey = remains.survey(0);
    SimulatedLog log = remains.nodes.get(1).log();
    log.entries.add(log.last());

    assertThat(remains.force(0, survey)).get().asString().contains("Recover on n1");
    assertThat(remains.force(1)).isEmpty();
  }

  @Example
  void a_second_recovery_is_refused_while_the_first_one_is_reachable() {
    Survivor intact = new Survivor(Condition.INTACT, 2);
    Remains remains = new Remains(List.of(intact, intact));
    assertThat(remains.force(0)).isEmpty();

    assertThat(remains.force(1)).get().asString().contains("n0 has already recovered");

    Survey alone = Survey.of(remains.survey(1).self(), remains.members, List.of());
    assertThat(remains.force(1, alone)).isEmpty();
  }

  @Example
  void a_member_that_regains_its_quorum_after_the_survey_refuses_even_a_forced_recovery() {
    Survivor intact = new Survivor(Condition.INTACT, 2);
    Remains remains = new Remains(List.of(intact, intact));
    remains.hasQuorum = true;

    assertThat(remains.force(0)).get().asString().contains("RECOVERY_REFUSED");
    assertThat(remains.nodes.get(0).lifecycle().cluster()).contains(CLUSTER);
    assertThat(remains.nodes.get(1).lifecycle().isServing()).isTrue();
  }

  @Provide
  Arbitrary<List<Survivor>> survivors() {
    return Combinators.combine(Arbitraries.of(Condition.class), Arbitraries.of(2, 3, 4, 5))
        .as(Survivor::new)
        .list()
        .ofMinSize(1)
        .ofMaxSize(4);
  }

  /// What is left of a cluster. Each entry holds the number of writes up to it.
  private static final class Remains {
    private final List<Survivor> survivors;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<RaftMember> members = new ArrayList<>();
    private final AtomicInteger allocations = new AtomicInteger();
    private boolean hasQuorum;

    Remains(List<Survivor> survivors) {
      this.survivors = survivors;
      survivors.forEach(this::launch);
    }

    private void launch(Survivor survivor) {
      String name = "n" + nodes.size();
      SimulatedNode node = new SimulatedNode(name, allocations, (peer, id) -> promise(peer, name));
      MemberIdentity member = node.allocate(CLUSTER).acceptedAt(name);
      nodes.add(node);
      members.add(new RaftMember(member.id(), name, name));
      node.writeManifest(Optional.of(member));
      SimulatedLog log = node.storedLog().orElseThrow();
      for (int i = 1; i <= survivor.entries(); i++) {
        log.entries.add(new SimulatedLog.Entry(1, members, List.of(), BigInteger.valueOf(i)));
      }
      if (survivor.condition() == Condition.DAMAGED) {
        log.isIntact = false;
        log.damage = Optional.of(LogError.LOG_DAMAGED);
      } else if (survivor.condition() == Condition.ALTERED) {
        log.authenticEntries = 1;
      }
      node.launch();
      node.advance(TO_COMPLETION);
    }

    private Optional<Promise> promise(RaftMember member, String recoverer) {
      int index = members.indexOf(member);
      if (survivors.get(index).condition() == Condition.NEVER_PROMISES) {
        return Optional.empty();
      }
      SimulatedNode peer = nodes.get(index);
      peer.process().accept(new Event.Leave(CLUSTER, recoverer, hasQuorum));
      peer.advance(TO_COMPLETION);
      peer.process().throwIfRefused();
      return Optional.of(peer.lifecycle().promise());
    }

    Survey survey(int index) {
      List<MemberStatus> statuses = nodes.stream().map(it -> it.status().orElseThrow()).toList();
      return Survey.of(statuses.get(index), members, statuses);
    }

    Optional<Fault> force(int index) {
      return force(index, survey(index));
    }

    Optional<Fault> force(int index, Survey survey) {
      SimulatedNode node = nodes.get(index);
      node.process().accept(new Event.Recover(survey, RecoveryMode.FORCED));
      node.advance(TO_COMPLETION);
      return node.process().refusal();
    }
  }
}
