// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pawl.core.DataKey.Purpose;
import io.pawl.domain.fault.KekError;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Operations of a node that are interrupted, repeated or misconfigured.
@Tag("faults")
final class NodeFaultsTest {
  @TempDir Path home;

  @Test
  void a_hung_kek_holds_up_no_entry_and_no_read() {
    FaultyKek kek = new FaultyKek();
    CompletableFuture<Void> response = new CompletableFuture<>();
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.startAll(
          node -> node == 0 ? nodes.builder(0) : nodes.builder(1).kek(new KekSource(() -> kek)));
      kek.beforeUnwrap = response::join;
      try {
        nodes.database(0).keys().rotate(Purpose.STORAGE);
        join(Ledger.put(nodes.database(0), "key", "value"));

        assertThat(join(Ledger.get(nodes.database(1), "key"))).contains("value");
        assertThat(nodes.database(1).keys().list()).hasSize(3);
      } finally {
        response.complete(null);
      }
    }
  }

  @Test
  void a_backup_appears_only_once_it_is_verified() throws IOException {
    FaultyKek kek = new FaultyKek();
    Path directory = Files.createDirectory(home.resolve("backups"));
    Path backup = directory.resolve("backup");
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(node -> nodes.builder(node).kek(new KekSource(() -> kek)));
      join(Ledger.put(nodes.database(0), "key", "value"));
      kek.beforeUnwrap =
          () -> {
            throw KekError.KEK_UNAVAILABLE.fault("An outage.");
          };

      // Verification succeeds until the node has cleared its cache of keys.
      Deadline.await(() ->
          catchThrowable(() -> {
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
}
