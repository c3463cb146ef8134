// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.TestCluster.outcome;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Upgrade;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Membership changes on a real cluster.
@Execution(ExecutionMode.CONCURRENT)
final class MembershipChangesTest {
  @TempDir Path directory;

  private static List<String> names(TestCluster cluster) {
    return cluster.log(cluster.awaitLeader()).members().stream()
        .map(member -> member.name().value())
        .toList();
  }

  private static void remove(TestCluster cluster, RaftMember member) {
    await(() -> {
      try {
        outcome(cluster.log(cluster.awaitLeader()).remove(member.id()));
        return true;
      } catch (Fault notYet) {
        return false;
      }
    });
  }

  @Test
  void a_wiped_node_joins_only_after_its_old_member_is_removed() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      cluster.append(1);
      RaftMember old = cluster.member("n3");
      cluster.stop("n3");
      cluster.wipe("n3");
      cluster.start("n3");
      await(() ->
          refusal(cluster.log("n1"), cluster.member("n3"), false).sentinel()
              == LogError.MEMBER_DATA_MISSING);
      assertThat(cluster.log(cluster.awaitLeader()).members()).contains(old);
      remove(cluster, old);
      cluster.join("n3");
      cluster.append(2);
      cluster.awaitSameState();

      assertThat(cluster.applier("n3").proposals()).containsExactly(1L, 2L);
      assertThat(cluster.log("n3").members())
          .hasSize(3)
          .contains(cluster.member("n3"))
          .doesNotContain(old);
    }
  }

  @Test
  void no_node_receives_the_log_that_a_compaction_is_about_to_delete() {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.append(1);
      cluster.applier("n1").holdSnapshotsUntil(release);
      CompletableFuture<Void> compaction = CompletableFuture.runAsync(cluster.log("n1")::compact);
      await(() -> Files.exists(cluster.directory("n1").resolve(".pawl-snapshot.new")));

      Fault refusal =
          refusal(cluster.log("n1"), new RaftMember("n2-0", "127.0.0.1:1", "http"), false);
      release.complete(true);

      assertThat(refusal).hasMessageContaining("compacts its log");
      Deadline.join(compaction);
    }
  }

  @Test
  void a_leader_transfers_leadership_before_its_removal_and_cannot_rejoin() {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      String leader = cluster.awaitLeader();
      RaftMember removed = cluster.member(leader);

      remove(cluster, removed);

      assertThat(names(cluster)).hasSize(2).doesNotContain(leader);
      await(() ->
          refusal(cluster.log(cluster.awaitLeader()), removed, true).sentinel()
              == LogError.MEMBER_REMOVED);
      cluster.append(1);
    }
  }

  @Test
  void a_node_replaces_its_predecessor_only_once_that_has_stopped() {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      List<String> followers = cluster.awaitFollowers();
      RatisLog relay = cluster.log(followers.get(0));
      RaftMember predecessor = cluster.member(followers.get(1));
      RaftMember successor = new RaftMember(predecessor.node() + "-0", "127.0.0.1:1", "http");
      Applicant applicant =
          new Applicant(successor, ClusterVersion.INITIAL, false, List.of(predecessor.id()));

      await(() -> refusal(relay, applicant).sentinel() == LogError.NAME_IN_USE);
      assertThat(relay.members()).contains(predecessor);

      cluster.stop(predecessor.node());
      await(() -> !succeeds(relay.join(applicant)) && !relay.members().contains(predecessor));
    }
  }

  /// The reachable members must form a quorum of the new configuration without the joining node.
  @Test
  void a_membership_change_is_refused_without_a_reachable_quorum() {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      String leader = cluster.awaitLeader();
      List<String> others =
          Stream.of("n1", "n2", "n3").filter(name -> !name.equals(leader)).toList();
      cluster.stop(others.get(0));
      RaftMember fourth = new RaftMember("n4-0", "127.0.0.1:1", "http");

      for (String removed : List.of(leader, others.get(1))) {
        awaitRefusal(() -> cluster.log(leader).remove(cluster.member(removed).id()));
      }
      awaitRefusal(
          () -> cluster.log(leader).join(new Applicant(fourth, ClusterVersion.INITIAL, false)));

      assertThat(cluster.log(leader).members()).hasSize(3);
    }
  }

  @Test
  void a_join_and_an_upgrade_exclude_each_other_while_they_are_under_way() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      RatisLog leader = cluster.log(cluster.awaitLeader());
      cluster.add("n2");
      RaftMember joining = cluster.member("n2");

      // The node is not running, so it cannot catch up, and is not among the members.
      assertThat(refusal(leader, joining, false).sentinel()).isEqualTo(LogError.MEMBERS_CHANGING);
      assertThat(upgrade(leader).join())
          .isInstanceOfSatisfying(
              Result.Refused.class,
              refused -> assertThat(refused.sentinel()).isEqualTo(LogError.MEMBERS_CHANGING));

      cluster.start("n2");
      cluster.join("n2");
      RatisLog current = cluster.log(cluster.awaitLeader());
      List.of("n1", "n2").forEach(name -> cluster.applier(name).block());
      CompletableFuture<Result> unapplied = upgrade(current);
      Fault older = refusal(current, new RaftMember("n3-0", "127.0.0.1:1", "http"), false);
      List.of("n1", "n2").forEach(name -> cluster.applier(name).resume());

      assertThat(older.sentinel()).isEqualTo(CoreError.RELEASE_TOO_OLD);
      assertThat(unapplied.join()).isInstanceOf(Result.Done.class);
    }
  }

  private static CompletableFuture<Result> upgrade(RatisLog log) {
    List<String> ids = log.members().stream().map(RaftMember::id).toList();
    return log.propose(
        new Proposal(new RequestId(0, 0, 1), new Upgrade(new ClusterVersion(2), ids)));
  }

  @Test
  void a_follower_relays_membership_changes_and_their_refusals() {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      RatisLog follower = cluster.log(cluster.awaitFollowers().get(0));
      cluster.add("n4");
      cluster.start("n4");
      RaftMember added = cluster.member("n4");

      await(() -> succeeds(follower.join(new Applicant(added, ClusterVersion.INITIAL, false))));
      assertThat(names(cluster)).contains("n4");
      await(() -> succeeds(follower.remove(added.id())));
      assertThat(names(cluster)).doesNotContain("n4");

      String detail =
          "Member %s has been removed from the cluster or replaced.".formatted(added.id());
      await(() -> refusal(follower, added, true).detail().equals(detail));
    }
  }

  private static boolean succeeds(CompletableFuture<?> step) {
    return step.handle((value, failure) -> failure == null).join();
  }

  @Test
  void the_only_member_cannot_be_removed() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      assertFault(
          () -> cluster.log("n1").remove(cluster.member("n1").id()), CoreError.INPUT_MALFORMED);
    }
  }

  /// Waits for `MEMBERS_MISSING`. The leader reports `MEMBERS_CHANGING` at first, while it gives
  /// the members time to respond, and a busy machine can cause an election.
  private static void awaitRefusal(Supplier<CompletableFuture<?>> change) {
    await(() -> {
      try {
        outcome(change.get());
        throw new AssertionError("The membership change should have been refused.");
      } catch (Fault refusal) {
        assertThat(refusal.sentinel())
            .isIn(LogError.MEMBERS_CHANGING, LogError.MEMBERS_MISSING, LogError.NO_LEADER);
        return refusal.sentinel() == LogError.MEMBERS_MISSING;
      }
    });
  }

  private static Fault refusal(RatisLog member, RaftMember node, boolean wasMember) {
    return refusal(member, new Applicant(node, ClusterVersion.INITIAL, wasMember));
  }

  private static Fault refusal(RatisLog member, Applicant applicant) {
    try {
      outcome(member.join(applicant));
      throw new AssertionError("%s should have been refused.".formatted(applicant));
    } catch (Fault refusal) {
      return refusal;
    }
  }

  private static void assertFault(Supplier<CompletableFuture<?>> change, Sentinel expected) {
    assertThatThrownBy(() -> outcome(change.get()))
        .isInstanceOfSatisfying(
            Fault.class, fault -> assertThat(fault.sentinel()).isEqualTo(expected));
  }
}
