// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pawl.app.replica.Ledger;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.domain.registry.SealedTable;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.KekError;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations of a node that are interrupted, repeated or misconfigured. */
@Tag("faults")
final class NodeFaultsTest {
  @TempDir Path home;

  @Test
  void a_release_that_lacks_a_sealed_table_neither_starts_nor_joins_nor_restores()
      throws IOException {
    Catalog renamed =
        new Catalog(List.of(new RegistrySlice(), SealedTable.named("renamed"), Ledger.SLICE));
    String advice = "TABLE_UNKNOWN: The catalog lacks table entry.";
    Path backup = home.resolve("backup");
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.start(1);
      nodes.start(0).initialize(TIMEOUT);
      nodes.get(1).awaitReady(TIMEOUT);
      join(Ledger.put(nodes.database(0), "key", "value"));
      nodes.get(0).backUp(backup);

      assertThatThrownBy(() -> nodes.start(0, nodes.builder(0, renamed)))
          .hasMessageContaining(advice);
      assertThat(join(Ledger.get(nodes.start(0).database(), "key"))).contains("value");

      nodes.wipe(0);
      nodes.wipe(1);
      nodes.start(1, nodes.builder(1, renamed));
      assertThatThrownBy(() -> nodes.start(0, nodes.builder(0, renamed)).restore(backup))
          .hasMessageContaining(advice);

      nodes.start(0).restore(backup);
      assertThatThrownBy(() -> nodes.get(1).awaitReady(TIMEOUT)).hasMessageContaining(advice);
    }
  }

  @Test
  void a_read_that_needs_a_hung_kek_holds_up_no_entry() {
    FaultyKek kek = new FaultyKek();
    CompletableFuture<Void> response = new CompletableFuture<>();
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.startAll(node -> node == 0 ? nodes.builder(0) : nodes.builder(1).kek(() -> kek));
      CompletableFuture<Void> queried = new CompletableFuture<>();
      CompletableFuture<Optional<Bytes>> read;
      kek.beforeUnwrap = response::join;
      try {
        join(nodes.database(0).keys().rotate(Purpose.STORAGE));
        join(Ledger.put(nodes.database(0), "key", "value"));
        read =
            nodes
                .database(1)
                .read(
                    view -> {
                      queried.complete(null);
                      return view.get(Ledger.ENTRIES, Bytes.utf8("key"));
                    });
        join(queried);

        join(Ledger.put(nodes.database(0), "other", "value"));
        long applied = join(nodes.database(1).read(view -> view.state().counter(Ledger.WRITES)));
        assertThat(applied).isEqualTo(2);
      } finally {
        response.complete(null);
      }
      assertThat(join(read)).contains(Bytes.utf8("value"));
    }
  }

  @Test
  void a_backup_appears_only_once_it_is_verified() throws IOException {
    FaultyKek kek = new FaultyKek();
    Path directory = Files.createDirectory(home.resolve("backups"));
    Path backup = directory.resolve("backup");
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(node -> nodes.builder(node).kek(() -> kek));
      join(Ledger.put(nodes.database(0), "key", "value"));
      kek.beforeUnwrap =
          () -> {
            throw KekError.KEK_UNAVAILABLE.fault("An outage.");
          };

      // Verification succeeds until the node has cleared its cache of keys.
      Deadline.await(
          () ->
              catchThrowable(
                      () -> {
                        nodes.get(0).backUp(backup);
                        Files.delete(backup);
                      })
                  != null);
      assertThat(directory).isEmptyDirectory();

      kek.beforeUnwrap = () -> {};
      nodes.get(0).backUp(backup);
      assertThat(directory.toFile().list()).containsExactly("backup");
    }
  }

  @Test
  void concurrent_calls_to_initialize_all_succeed_and_a_closed_node_says_so() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.start(1);
      Node node = nodes.start(0);

      Stream.generate(() -> inBackground(() -> node.initialize(TIMEOUT)))
          .limit(4)
          .toList()
          .forEach(Deadline::join);

      node.close();
      assertThat(node.problems()).singleElement().asString().contains("shutting down");
    }
  }

  @Test
  void nodes_that_list_different_peers_start_no_cluster() {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.start(2);
      for (int node : List.of(0, 1)) {
        Node founder =
            nodes.start(node, nodes.builder(node).peers(nodes.http(node), nodes.http(2)));

        assertThatThrownBy(() -> founder.initialize(Duration.ZERO))
            .hasMessageContaining("the same list");
        assertThat(founder.problems()).singleElement().asString().contains("NOT_INITIALIZED");
      }
    }
  }

  @Test
  void a_node_with_another_kek_never_joins_and_the_first_does_not_start_alone() {
    try (Nodes nodes = new Nodes(home, 2)) {
      Node other = nodes.start(1, nodes.builder(1).kek(() -> new InMemoryKek(2)));
      Node first = nodes.start(0);
      var unused = inBackground(() -> first.initialize(TIMEOUT));

      assertThatThrownBy(() -> other.initialize(TIMEOUT)).hasMessageStartingWith("KEK_MISMATCH");
      first.awaitReady(TIMEOUT);
      assertThatThrownBy(() -> first.initialize(Duration.ZERO))
          .hasMessageContaining("at least two members");
    }
  }

  @Test
  void a_backup_waits_for_an_election() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.startAll();
      nodes.stopAll();
      Node first = nodes.start(0);
      CompletableFuture<Void> backup = inBackground(() -> first.backUp(home.resolve("backup")));

      nodes.start(1);

      join(backup);
      assertThat(home.resolve("backup")).isNotEmptyFile();
    }
  }

  private static CompletableFuture<Void> inBackground(Runnable action) {
    return CompletableFuture.runAsync(action, task -> new Thread(task).start());
  }

  private static final class FaultyKek extends InMemoryKek {
    volatile Runnable beforeUnwrap = () -> {};

    FaultyKek() {
      super(1);
    }

    @Override
    public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
      beforeUnwrap.run();
      return super.unwrap(binding, wrapped);
    }
  }
}
