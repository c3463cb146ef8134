// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.log.LogEngine;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// An application on the public API alone.
@Execution(ExecutionMode.CONCURRENT)
final class NodeTest {
  @TempDir Path home;

  @Test
  void both_keys_are_retired_only_with_every_member_and_all_restart_afterwards() {
    try (Nodes nodes = clusterWithEntry(3)) {
      Keys keys = nodes.database(1).keys();
      List<Long> old = Stream.of(Purpose.RAFT, Purpose.STORAGE).map(it -> keys.active(it)).toList();
      Stream.of(Purpose.values()).forEach(it -> keys.rotate(it));
      nodes.stop(2);
      assertThatThrownBy(() -> keys.retire(old.get(0))).hasMessageContaining("n2 is unreachable");
      assertThat(keys.list()).hasSize(4);

      nodes.start(2).awaitReady(TIMEOUT);
      old.forEach(key -> keys.retire(key));
      assertThat(keys.list()).hasSize(2);
      nodes.startAll();

      assertHasEntry(nodes, 0, 1, 2);
    }
  }

  @Test
  @Tag("faults")
  void a_wiped_first_member_rejoins_even_if_the_others_are_down_when_it_starts()
      throws IOException {
    try (Nodes nodes = clusterWithEntry(3)) {
      nodes.stopAll();
      nodes.wipe(0);

      assertThatThrownBy(() -> nodes.start(0).awaitReady(Duration.ZERO))
          .hasMessageStartingWith("NODE_NOT_READY");
      nodes.start(1);
      nodes.start(2).awaitReady(TIMEOUT);
      nodes.remove(0, /* through= */ 2);
      nodes.get(0).awaitReady(TIMEOUT);

      assertHasEntry(nodes, 0, 1, 2);
    }
  }

  @Test
  void a_node_joins_without_a_restart_of_a_member_that_does_not_list_it() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.start(0, nodes.builder(0).peers(nodes.http(0)));

      nodes.start(1, nodes.builder(1).peers(nodes.http(0))).awaitReady(TIMEOUT);

      assertThat(nodes.database(0).members()).hasSize(2);
    }
  }

  @Test
  @Tag("faults")
  void a_backup_starts_a_new_cluster_that_can_retire_its_keys() throws IOException {
    try (Nodes nodes = clusterWithEntry(2)) {
      Path backup = home.resolve("backup");
      long old = nodes.database(0).keys().active(Purpose.STORAGE);
      nodes.get(1).backUp(backup);
      assertThatThrownBy(() -> nodes.get(1).backUp(backup)).hasMessageContaining("exists");
      nodes.wipe(0);
      nodes.wipe(1);

      nodes.expect(nodes.builderWithoutId(0).restore(backup));
      nodes.startAll();
      nodes.database(1).keys().retire(old);

      assertHasEntry(nodes, 0, 1);
    }
  }

  @Test
  @Tag("faults")
  void a_survivor_recovers_a_cluster_that_has_lost_its_majority() throws IOException {
    try (Nodes nodes = clusterWithEntry(2)) {
      nodes.stop(1);
      assertThatThrownBy(() -> nodes.builder(1).forceRecovery())
          .hasMessageStartingWith("RECOVERY_REFUSED");
      nodes.wipe(0);
      assertThatThrownBy(() -> nodes.builder(1).recover())
          .hasMessageStartingWith("RECOVERY_UNSAFE");

      String recovered = nodes.builder(1).forceRecovery();

      assertThat(recovered).isNotEqualTo(nodes.id());
      assertThatThrownBy(() -> nodes.start(1))
          .hasMessageContainingAll("DATABASE_MISMATCH", recovered);
      nodes.expect(recovered);
      nodes.startAll();
      assertHasEntry(nodes, 0, 1);
    }
  }

  @Test
  @Tag("faults")
  void a_cluster_whose_directories_were_all_moved_recovers_under_the_same_id() throws IOException {
    try (Nodes nodes = clusterWithEntry(2)) {
      int leader = nodes.get(0).metrics().isLeader() ? 0 : 1;
      nodes.stop(1 - leader);
      for (int node : List.of(leader, 1 - leader)) {
        nodes.stop(node);
        TestDirectories.copy(
            Files.move(nodes.data(node), home.resolve("old" + node)), nodes.data(node));
      }
      nodes.start(1 - leader);

      assertThat(nodes.builder(leader).recover()).isEqualTo(nodes.id());

      nodes.start(leader);
      nodes.get(1 - leader).awaitReady(TIMEOUT);
      nodes.startAll();
      assertHasEntry(nodes, 0, 1);
    }
  }

  @Test
  @Tag("faults")
  void the_kek_is_replaced_once_every_member_has_the_new_one() {
    try (Nodes nodes = clusterWithEntry(2)) {
      KekSource both =
          new KekSource(() -> new InMemoryKek(2))
              .replacing(new KekSource(() -> new InMemoryKek(1)));
      Keys keys = nodes.start(0, nodes.builder(0).kek(both)).database().keys();
      assertThatThrownBy(() -> keys.replaceKek())
          .hasMessageContaining("n1 does not have the new KEK");

      nodes.start(1, nodes.builder(1).kek(both)).awaitReady(TIMEOUT);
      keys.replaceKek();
      keys.replaceKek(); // Repeating it does no harm.
      nodes.startAll(node -> nodes.builder(node).kek(new KekSource(() -> new InMemoryKek(2))));

      assertHasEntry(nodes, 0, 1);
    }
  }

  @Test
  @Tag("faults")
  void a_removed_member_says_so_and_stops() {
    try (Nodes nodes = clusterWithEntry(2)) {
      Database database = nodes.database(0);
      String id = idOf("n1", database);
      nodes.stop(1);
      CompletableFuture<Fault> halted = new CompletableFuture<>();
      nodes.start(1, nodes.builder(1).onHalt(halted::complete)).awaitReady(TIMEOUT);
      assertThatThrownBy(() -> join(database.async().removeMember("n1-typo")))
          .hasMessageContaining("No member has");

      database.removeMember(id);

      assertThat(join(halted).sentinel()).isEqualTo(LogError.MEMBER_REMOVED);
      assertThatThrownBy(() -> join(Ledger.get(nodes.database(1), "key")))
          .hasMessageContaining("MEMBER_REMOVED");
      assertHasEntry(nodes, 0);
    }
  }

  /// The node can serve before it has learned that it was added, so this is a race.
  @RepeatedTest(5)
  @Tag("faults")
  void a_node_that_has_just_become_ready_does_not_rejoin_after_its_removal() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.start(0).awaitReady(TIMEOUT);
      Database database = nodes.database(0);
      CompletableFuture<Fault> halted = new CompletableFuture<>();
      nodes.start(1, nodes.builder(1).onHalt(halted::complete)).awaitReady(TIMEOUT);

      database.removeMember(idOf("n1", database));

      Deadline.await(() -> halted.isDone() || database.members().size() > 1);
      assertThat(halted)
          .isCompletedWithValueMatching(it -> it.sentinel() == LogError.MEMBER_REMOVED);
    }
  }

  @Test
  void a_node_that_was_added_is_not_ready_until_it_has_learned_that() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.start(0).awaitReady(TIMEOUT);
      AtomicBoolean confirms = new AtomicBoolean();
      LogEngine engine = confirmingJoinsIf(confirms);
      nodes.start(0, nodes.builder(0).log(engine)).awaitReady(TIMEOUT);
      Node joiner = nodes.start(1, nodes.builder(1).log(engine));
      List<String> unconfirmed = List.of("The cluster has not confirmed this member yet.");

      Deadline.await(() -> unconfirmed.containsAll(joiner.health().problems()));

      assertThat(joiner.health().problems()).containsAll(unconfirmed);
      confirms.set(true);
      joiner.awaitReady(TIMEOUT);
    }
  }

  /// After a crash, it would otherwise find that it has moved and has peers, and so suspend itself.
  @Test
  void a_sole_member_adds_no_node_until_it_has_recorded_its_new_address() {
    try (Nodes nodes = new Nodes(home, 2)) {
      KekSource kek = new KekSource(() -> new InMemoryKek(1));
      NodeBuilder standalone =
          Node.builder().name("n0").data(nodes.data(0)).kek(kek).store("mvstore");
      nodes.expect(standalone.create());
      nodes.start(0, standalone);
      AtomicBoolean confirms = new AtomicBoolean();
      Database moved = nodes.start(0, nodes.builder(0).log(confirmingJoinsIf(confirms))).database();
      Node joiner = nodes.start(1);

      Deadline.await(() ->
          joiner.health().problems().toString().contains("n0 has a new address")
              || moved.members().size() > 1);

      assertThat(moved.members()).hasSize(1);
      confirms.set(true);
      joiner.awaitReady(TIMEOUT);
    }
  }

  /// Ratis, except that the response to a successful join can be withheld.
  private static LogEngine confirmingJoinsIf(AtomicBoolean confirms) {
    Fault pending = LogError.MEMBERS_CHANGING.fault("Not yet.");
    UnaryOperator<Object> withhold =
        joined -> confirms.get() ? joined : CompletableFuture.failedFuture(pending);
    return mapResult(
        LogEngine.class,
        new RatisEngine(),
        "start",
        log -> mapResult(RunningLog.class, log, "join", withhold));
  }

  private static <T> T mapResult(
      Class<T> type, Object target, String name, UnaryOperator<Object> map) {
    return Reflection.newProxy(
        type,
        (proxy, method, arguments) -> {
          Object result = method.invoke(target, arguments);
          return method.getName().equals(name) ? map.apply(result) : result;
        });
  }

  private static String idOf(String name, Database database) {
    return database.members().stream()
        .filter(it -> it.name().equals(name))
        .map(Member::id)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void misconfiguration_fails_at_startup_and_says_what_to_do() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.expect("0123456789abcdef");
      assertThatThrownBy(Node.builder()::start).hasMessageContaining("Call data(...)");
      assertThatThrownBy(() -> nodes.builder(0).peers("localhost"))
          .hasMessageContaining("Use HOST:PORT");
      assertThatThrownBy(() -> nodes.builder(0).listen(nodes.http(0), nodes.http(0)))
          .hasMessageContaining("Use two different ports");
      assertThatThrownBy(nodes.builder(0).store("rockdb")::start)
          .hasMessageContaining("Unknown storage engine 'rockdb'. Available: mvstore, rocksdb.");
      assertThatThrownBy(nodes.builderWithoutId(0)::start)
          .hasMessageContaining("Call database(...)");
      assertThatThrownBy(() -> nodes.builder(0).database("prod"))
          .hasMessageContaining("16 hexadecimal digits");
      assertThatThrownBy(nodes.builder(0)::create).hasMessageContaining("gets a new ID");
      assertThatThrownBy(Node.builder().data(nodes.data(0))::start)
          .hasMessageContaining("there are several: mvstore, rocksdb.");
      assertThatThrownBy(nodes.builder(0).listen("0.0.0.0:7001", nodes.http(0))::start)
          .hasMessageContaining("Cannot advertise the wildcard address");
      assertThat(nodes.data(0)).doesNotExist();
    }
  }

  private Nodes clusterWithEntry(int size) {
    Nodes nodes = new Nodes(home, size);
    nodes.startAll();
    join(Ledger.put(nodes.database(size - 1), "key", "value"));
    return nodes;
  }

  private static void assertHasEntry(Nodes nodes, int... members) {
    for (int member : members) {
      assertThat(join(Ledger.get(nodes.database(member), "key"))).contains("value");
    }
  }
}
