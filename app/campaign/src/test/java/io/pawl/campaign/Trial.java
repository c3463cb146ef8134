// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.campaign.bank.BankApplication;
import io.pawl.campaign.check.DataFiles;
import io.pawl.campaign.check.Load;
import io.pawl.campaign.check.LoggedNonces;
import io.pawl.campaign.check.Recovery;
import io.pawl.campaign.check.Workload;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.campaign.transition.Backup;
import io.pawl.campaign.transition.Transition;
import io.pawl.campaign.transition.Trigger;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.Background;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Takes one cluster through the rounds of its plan, and checks it after each.
final class Trial {
  /// For each workload on each member.
  private static final int OPERATIONS_AFTER_RECOVERY = 5;

  private final Testbed cluster;
  private final Figures figures;
  private final List<Workload> workloads;
  private final Map<Machine, String> ids = new HashMap<>();
  private final Set<Machine> corrupted = new HashSet<>();
  private final LoggedNonces nonces = new LoggedNonces();

  /// Starts the cluster.
  Trial(Plan plan, Testbed cluster, Figures figures) throws IOException {
    this.cluster = cluster;
    this.figures = figures;
    this.workloads = BankApplication.start(cluster);
  }

  /// Runs a round under load, and returns how the cluster recovered.
  Recovery run(Round round) {
    List<Machine> members = cast(round);
    Transition transition = round.transition().create(cluster, members);
    Outage outage = new Outage(round, members);
    long operationsBefore = operations();
    int restartsBefore = restarts();
    Optional<Duration> failover;
    Recovery recovery;
    transition.prepare();
    try (Load load =
        new Load(transition.load(workloads), members.stream().map(Machine::http).toList())) {
      load.awaitWarmUp();
      nonces.check(members);
      Trigger trigger = new Trigger(round.aim());
      CompletableFuture<Void> performed =
          Background.run("transition", () -> transition.perform(trigger));
      trigger.onFire(performed, () -> outage.begin(cluster.network()));
      members.forEach(member -> member.service().note(round + "; " + outage));
      failover = outage.endure();
      outage.end();
      members.forEach(member -> member.service().note("the faults have ended"));
      recovery = Recovery.await(members);
      nonces.check(members);
      performed.join();
    }
    transition.conclude();
    outage.corruptedMembers().forEach(ids::remove);
    corrupted.addAll(outage.corruptedMembers());
    verify();
    figures.add(
        new Figures.Result(
            round,
            failover,
            recovery,
            operations() - operationsBefore,
            restarts() - restartsBefore));
    return recovery;
  }

  /// Returns the members that take part in a round, starting with the leader.
  private List<Machine> cast(Round round) {
    if (round.transition() == TransitionKind.FIRST_JOIN) {
      return List.of(cluster.leader(), cluster.nextMember());
    }
    cluster.growToFullSize();
    verifyIdentities();
    List<Machine> members = new ArrayList<>(cluster.members());
    Collections.rotate(members, -cluster.leader().index());
    return List.copyOf(members);
  }

  private void verify() {
    for (Workload workload : workloads) {
      workload.verify(cluster.clients()); // New operations could overwrite the evidence.
      cluster.members().forEach(member -> awaitService(workload, member));
      workload.verify(cluster.clients());
    }
    nonces.check(cluster.members());
    new Backup(cluster, cluster.leader()).download(); // Also verifies it.
    verifyIdentities();
    cluster.members().forEach(member -> DataFiles.awaitNoLeftovers(member.data()));
  }

  /// Clients tolerate an unavailable member, and stop as soon as all are ready. Without this step,
  /// a member that has restarted could pass every check without having served a request.
  private static void awaitService(Workload workload, Machine member) {
    long goal = workload.operations() + OPERATIONS_AFTER_RECOVERY;
    Deadline.await(
        () -> "%s serves %s".formatted(member, workload.getClass().getSimpleName()),
        () -> {
          workload.step(member.http());
          return workload.operations() >= goal;
        });
  }

  /// Only corruption loses synced data, so no other fault is a reason to rejoin under a new id.
  private void verifyIdentities() {
    for (Machine member : cluster.members()) {
      Attempt status = member.http().sendUntilServed("GET", "/v1/status", "");
      String id = status.as(MemberApi.MemberReport.class).id();
      assertThat(id).as("The id of %s", member).isEqualTo(ids.computeIfAbsent(member, first -> id));
    }
  }

  /// Stops the members, and checks what they have left on their disks.
  void finish() throws IOException {
    Background.forEach(cluster.members(), member -> member.service().stop());
    nonces.assertAnyFound();
    DataFiles.assertAuthenticLogs(
        cluster.members().stream().map(Machine::data).toList(), cluster.kek());
    for (Machine member : cluster.members()) {
      DataFiles.assertNoPlaintext(member.disk().root());
      DataFiles.assertNoPlaintext(member.home());
      if (!corrupted.contains(member)) {
        assertThat(Files.readAllLines(member.output()))
            .as("False alarms of %s", member)
            .noneMatch(line -> line.contains("The scrub found damage"));
      }
    }
  }

  private long operations() {
    return workloads.stream().mapToLong(Workload::operations).sum();
  }

  private int restarts() {
    return cluster.members().stream().mapToInt(member -> member.service().restarts()).sum();
  }
}
