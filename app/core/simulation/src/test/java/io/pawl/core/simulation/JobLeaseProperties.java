// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Row;
import io.pawl.core.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// The recipe does what its page says.
final class JobLeaseProperties {
  private static final String JOB = "billing";

  /// The token of each step that has committed, in order.
  private static final Table<Long, Long> STEPS = Table.of("step", Codec.LONG, Codec.LONG);

  private static final Scenario<String> ONE_STEP =
      new Scenario<>(0, List.of(new Scenario.Step<>(List.of(), "the test")));

  /// Each action is an instance, whose clock is off by that many seconds.
  @Property(tries = 15, seed = "1")
  void no_step_follows_one_of_a_later_holder_whatever_the_clocks_say(
      @ForAll("instances") Scenario<Integer> instances) {
    Simulation.of(3)
        .drive(
            instances,
            (cluster, offset) ->
                cluster.start(db -> acquireAndWork(cluster, lease(cluster, db, offset))),
            cluster -> {
              List<Row<Long, Long>> steps =
                  cluster.database().read(view -> view.scan(STEPS, KeyRange.all()));
              assertThat(steps.stream().map(Row::value).toList()).isSorted();
            });
  }

  @Provide
  Arbitrary<Scenario<Integer>> instances() {
    return Scenario.of(Arbitraries.integers().between(0, 300));
  }

  /// Keeps working without a renewal, like an instance that has not noticed a takeover.
  private static void acquireAndWork(SimulatedCluster cluster, JobLease lease) {
    lease
        .acquireOrRenew()
        .ifPresent(token -> {
          for (int step = 0; step < 5; step++) {
            lease.runAsHolder(
                token, (tx, held) -> tx.put(STEPS, tx.count(STEPS, KeyRange.all()), held));
            cluster.await(cluster.after(Duration.ofMillis(500)));
          }
        });
  }

  @Example
  void the_lease_lasts_while_it_is_renewed_and_then_fences_its_holder() {
    Simulation.of(3)
        .drive(
            ONE_STEP,
            (cluster, action) -> {
              JobLease first = lease(cluster, cluster.database(), 0);
              JobLease second = lease(cluster, cluster.database(), 0);
              long token = first.acquireOrRenew().orElseThrow();
              for (int i = 0; i < 6; i++) {
                cluster.await(cluster.after(JobLease.TTL.dividedBy(3)));
                assertThat(second.tick((tx, held) -> {})).isFalse();
                assertThat(first.tick((tx, held) -> {})).isTrue();
              }

              cluster.await(cluster.after(JobLease.TTL));

              assertThat(second.tick((tx, held) -> {})).isTrue();
              assertThat(first.runAsHolder(token, (tx, held) -> fail("Not fenced."))).isFalse();
              assertThat(first.tick((tx, held) -> {})).isFalse();
            });
  }

  /// Ticks overlap after an outage, during which they have piled up.
  @Example
  void overlapping_ticks_keep_the_lease_and_give_their_steps_its_token() {
    Simulation.of(3)
        .drive(
            ONE_STEP,
            (cluster, action) -> {
              JobLease lease = lease(cluster, cluster.database(), 0);
              Set<Long> tokens = new HashSet<>();
              JobLease.Step step = (tx, held) -> tokens.add(held);
              Supplier<CompletableFuture<?>> tick = () -> cluster.start(db -> lease.tick(step));

              Stream.generate(tick).limit(3).toList().forEach(cluster::await);

              assertThat(lease.tick(step)).isTrue();
              assertThat(tokens).containsOnly(lease.acquireOrRenew().orElseThrow());
            });
  }

  /// Putting the old rows back stands in for the restore, which the simulation lacks.
  @Example
  void a_token_from_after_a_backup_is_not_issued_again_after_its_restore() {
    Simulation.of(1)
        .drive(
            ONE_STEP,
            (cluster, action) -> {
              Supplier<Long> acquire =
                  () -> lease(cluster, cluster.database(), 0).acquireOrRenew().orElseThrow();
              long backedUp = acquire.get();
              cluster.await(cluster.after(JobLease.TTL));
              long lost = acquire.get();

              cluster
                  .database()
                  .run(tx -> {
                    tx.put(JobLease.TOKENS, JOB, backedUp);
                    tx.put(JobLease.EXPIRIES, JOB, backedUp + JobLease.TTL.toMillis());
                  });

              assertThat(acquire.get()).isGreaterThan(lost);
            });
  }

  private static JobLease lease(SimulatedCluster cluster, Database database, int offsetSeconds) {
    return new JobLease(
        database, JOB, () -> Instant.EPOCH.plus(cluster.now()).plusSeconds(offsetSeconds));
  }
}
