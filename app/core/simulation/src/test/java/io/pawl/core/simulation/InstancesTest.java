// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static io.pawl.core.Ledger.ENTRIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.Database;
import io.pawl.core.Ledger;
import io.pawl.domain.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// An application starts and stops with each simulated node.
final class InstancesTest {
  private final List<Cache> started = new ArrayList<>();
  private final Instances<Cache> caches = Instances.of(this::startCache);

  private static final class Cache implements AutoCloseable {
    final Database database;
    Optional<String> value = Optional.empty();
    int timesClosed;

    Cache(Database database) {
      this.database = database;
    }

    @Override
    public void close() {
      assertThatThrownBy(() -> database.run(tx -> {})).isInstanceOf(Fault.class);
      timesClosed++;
    }
  }

  private Cache startCache(Database database) {
    Cache cache = new Cache(database);
    try {
      cache.value = database.read(view -> view.get(ENTRIES, "key"));
    } catch (Fault fault) {
      throw new IllegalStateException("Cannot fill the cache.", fault);
    }
    database.watch(view -> view.get(ENTRIES, "key"), value -> cache.value = value);
    started.add(cache);
    return cache;
  }

  @Test
  void a_crash_closes_an_instance_and_its_successor_watches_again() {
    Scenarios.drive(
        Simulation.of(1).hosting(caches),
        cluster -> {
          Database crashed = cluster.database();
          Cache first = caches.on(crashed);

          cluster.await(cluster.inject(new Incident(Incident.Kind.CRASH, 1, Duration.ZERO)));
          Cache second = caches.on(cluster.database());
          cluster.call(db -> Ledger.put(db, "key", "new"));
          cluster.await(cluster.after(Duration.ofSeconds(1)));

          assertThat(first.timesClosed).isOne();
          assertThat(first.value).isEmpty();
          assertThat(second.value).contains("new");
          assertThat(caches.all()).containsExactly(second);
          assertThatThrownBy(() -> caches.on(crashed)).hasMessageContaining("STORE_CLOSED");
        });

    assertThat(started).allMatch(cache -> cache.timesClosed == 1);
  }

  @Test
  void a_start_that_fails_during_an_outage_is_retried() {
    Scenarios.drive(
        Simulation.of(2).hosting(caches),
        cluster -> {
          cluster.inject(new Incident(Incident.Kind.CRASH, 1, Duration.ofSeconds(1)));
          cluster.await(
              cluster.inject(new Incident(Incident.Kind.CRASH, 2, Duration.ofSeconds(40))));

          assertThat(cluster.timeline()).anyMatch(it -> it.contains("application's start throws"));
          assertThat(caches.all()).hasSize(2);
        });
  }

  @Test
  void a_failed_run_closes_its_instances() {
    assertThatThrownBy(() ->
            Scenarios.drive(
                Simulation.of(3).hosting(caches),
                cluster -> assertThat(caches.all()).as("On purpose").isEmpty()))
        .hasMessageContaining("On purpose");

    assertThat(started).hasSize(3).allMatch(cache -> cache.timesClosed == 1);
  }

  @Test
  void the_first_instances_see_the_rows_of_the_set_up() {
    Instances<String> settings =
        Instances.of(db -> db.read(view -> view.get(ENTRIES, "key").orElseThrow()));

    Scenarios.drive(
        Simulation.of(3).hosting(settings).setUpAsync(db -> Ledger.put(db, "key", "value")),
        cluster -> assertThat(settings.all()).containsExactly("value", "value", "value"));
  }

  @Test
  void a_bug_in_the_start_fails_the_run() {
    Instances<String> broken =
        Instances.of(db -> db.read(view -> view.get(ENTRIES, "missing").orElseThrow()));

    assertThatThrownBy(() -> Scenarios.drive(Simulation.of(1).hosting(broken), cluster -> {}))
        .hasMessageContaining("The application on n1 has thrown java.util.NoSuchElementException");
  }

  @Test
  void instances_that_no_simulation_hosts_cannot_make_a_check_pass() {
    assertThatThrownBy(caches::all).hasMessageContaining("Simulation.hosting");
  }
}
