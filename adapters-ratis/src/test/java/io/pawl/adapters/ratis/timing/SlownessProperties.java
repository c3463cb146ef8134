// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.timing.SlownessDetector.Activity;
import io.pawl.adapters.ratis.timing.SlownessDetector.Sample;
import io.pawl.adapters.ratis.timing.SlownessDetector.Verdict;
import io.pawl.adapters.ratis.timing.VirtualCluster.Latency;
import java.time.Duration;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/// What the members of a cluster under load decide about their disks, in virtual time.
@PropertyDefaults(tries = 50)
final class SlownessProperties {
  private static final int ENTRY = (int) Timeouts.ENTRY.toMillis();
  private static final Latency FAST = new Latency(0, ENTRY / 3);
  private static final Latency HUNG = Latency.of(Integer.MAX_VALUE - 1);
  private static final Duration A_WHILE = Duration.ofMinutes(1);

  /// Long enough for the tolerance, even if only whole entries count, and for an election.
  private static final Duration FAILOVER = Timeouts.TOLERANCE.multipliedBy(2);

  @Provide
  Arbitrary<Integer> sizes() {
    return Arbitraries.of(3, 5);
  }

  /// From just above the time that an entry may take, to beyond every other timeout.
  @Provide
  Arbitrary<Latency> slow() {
    return Arbitraries.integers()
        .between(ENTRY + 50, (int) Timeouts.TRANSFER.toMillis())
        .map(millis -> new Latency(millis, 2 * millis));
  }

  @Provide
  Arbitrary<Latency> slowOrHung() {
    return Arbitraries.oneOf(
        slow(), slow().map(it -> Latency.of(it.min())), Arbitraries.just(HUNG));
  }

  @Property(seed = "1")
  void a_slow_leader_with_healthy_followers_is_replaced_once(
      @ForAll("sizes") int size, @ForAll("slowOrHung") Latency disk, @ForAll Random random) {
    VirtualCluster cluster = new VirtualCluster(size, FAST, random);
    cluster.run(A_WHILE);

    cluster.member(0).sync = disk;
    cluster.run(FAILOVER);
    assertThat(cluster.stepDowns()).isOne();

    cluster.run(A_WHILE);
    assertThat(cluster.stepDowns()).isOne();
    assertThat(cluster.verdicts().subList(1, size)).containsOnly(Verdict.ON_TIME);
    assertThat(cluster.verdicts().get(0)).isEqualTo(Verdict.SLOW_DISK);
  }

  @Property(seed = "1")
  void the_delays_of_the_log_and_the_store_add_up(
      @ForAll @IntRange(max = 1200) int syncMillis, @ForAll Random random) {
    VirtualCluster cluster = new VirtualCluster(3, Latency.of(0), random);
    cluster.member(0).sync = Latency.of(syncMillis);
    cluster.member(0).store = Latency.of(1200 - syncMillis);

    cluster.run(FAILOVER);

    assertThat(cluster.stepDowns()).isOne();
  }

  @Property(seed = "1")
  void if_all_disks_are_slow_the_leader_stays_and_every_member_says_so_until_they_recover(
      @ForAll("sizes") int size, @ForAll("slowOrHung") Latency disk, @ForAll Random random) {
    VirtualCluster cluster = new VirtualCluster(size, FAST, random);
    cluster.run(FAILOVER);
    cluster.members().forEach(member -> member.sync = disk);
    cluster.run(A_WHILE.multipliedBy(3));
    assertThat(cluster.verdicts()).doesNotContain(Verdict.ON_TIME);

    cluster.repairDisks(FAST);
    cluster.run(FAILOVER);

    assertThat(cluster.verdicts()).containsOnly(Verdict.ON_TIME);
    assertThat(cluster.stepDowns()).isZero();
  }

  @Property(seed = "1")
  void leadership_does_not_move_between_disks_that_are_all_close_to_the_limit(
      @ForAll("sizes") int size, @ForAll Random random) {
    VirtualCluster cluster =
        new VirtualCluster(size, new Latency(ENTRY * 3 / 5, 2 * ENTRY), random);

    cluster.run(A_WHILE.multipliedBy(3));

    assertThat(cluster.stepDowns()).isZero();
  }

  @Property(seed = "1")
  void a_leader_whose_followers_are_slow_stays_and_says_so(
      @ForAll("sizes") int size, @ForAll("slowOrHung") Latency disk, @ForAll Random random) {
    VirtualCluster cluster = new VirtualCluster(size, FAST, random);
    cluster.run(FAILOVER);
    cluster.members().subList(1, size).forEach(member -> member.sync = disk);

    cluster.run(A_WHILE);

    assertThat(cluster.stepDowns()).isZero();
    assertThat(cluster.verdicts()).startsWith(Verdict.SLOW_QUORUM).doesNotContain(Verdict.ON_TIME);
  }

  @Property(seed = "1")
  void a_slow_leader_stays_if_no_quorum_can_do_without_it(
      @ForAll @IntRange(min = 1, max = 5) int size,
      @ForAll("slowOrHung") Latency disk,
      @ForAll Random random) {
    VirtualCluster cluster = new VirtualCluster(size, FAST, random);
    cluster.members().subList(size / 2 + 1, size).forEach(member -> member.sync = HUNG);
    cluster.member(0).sync = disk;

    cluster.run(A_WHILE);

    assertThat(cluster.stepDowns()).isZero();
  }

  @Property(seed = "1")
  void a_hung_leader_is_replaced_even_if_its_followers_were_slow_with_its_last_entry(
      @ForAll("slow") Latency followers, @ForAll Random random) {
    VirtualCluster cluster = new VirtualCluster(3, followers, random);
    cluster.member(0).sync = HUNG;

    cluster.run(A_WHILE);

    assertThat(cluster.stepDowns()).isPositive();
  }

  @Property(seed = "1")
  void a_busy_cpu_is_no_reason_to_step_down(
      @ForAll("sizes") int size, @ForAll("slow") Latency cpu, @ForAll Random random) {
    VirtualCluster cluster = new VirtualCluster(size, FAST, random);
    cluster.member(0).cpu = cpu;

    cluster.run(A_WHILE);

    assertThat(cluster.stepDowns()).isZero();
    assertThat(cluster.verdicts()).containsOnly(Verdict.ON_TIME);
  }

  @Property(seed = "1")
  void occasional_stalls_within_the_deadline_are_tolerated(
      @ForAll @IntRange(max = 3000) int stallMillis, @ForAll Random random) {
    VirtualCluster cluster = new VirtualCluster(3, FAST, random);
    for (int i = 0; i < 10; i++) {
      cluster.member(0).sync = HUNG;
      cluster.run(Duration.ofMillis(stallMillis));
      cluster.repairDisks(FAST);
      cluster.run(Timeouts.TOLERANCE);
    }

    assertThat(cluster.stepDowns()).isZero();
  }

  /// After a restart, every configuration in the log is applied again, which takes two syncs.
  @Example
  void a_new_leader_with_slow_followers_stays_while_it_applies_its_backlog() {
    SlownessDetector detector = new SlownessDetector();
    int backlog = 20;
    int samplesPerEntry = 13;
    for (int sample = 0; sample < backlog * samplesPerEntry; sample++) {
      long replicated = sample < samplesPerEntry ? -1 : backlog;
      Sample now =
          new Sample(
              2,
              /* hasLeader= */ true,
              /* isLeader= */ true,
              Activity.WAITING,
              backlog,
              replicated,
              replicated,
              sample / samplesPerEntry);

      assertThat(detector.observe(now)).isNotEqualTo(Verdict.STEP_DOWN);
    }
  }
}
