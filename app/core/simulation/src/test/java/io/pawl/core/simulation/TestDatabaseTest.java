// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.Codec;
import io.pawl.core.Table;
import io.pawl.core.Watch;
import io.pawl.ports.testkit.Deadline;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class TestDatabaseTest {
  private static final Table<String, String> NOTES = Table.of("note", Codec.UTF_8, Codec.UTF_8);

  @Test
  void each_database_starts_empty_and_leaves_no_files() {
    TemporaryDirectory home = TemporaryDirectory.create();

    try (TestDatabase first = TestDatabase.startIn(home);
        TestDatabase second = TestDatabase.start()) {
      first.database().run(tx -> tx.put(NOTES, "title", "text"));

      assertThat(first.database().tables()).containsOnlyKeys("note");
      assertThat(second.database().tables()).isEmpty();
      assertThat(first.node().health().isReady()).isTrue();
      assertThat(home.path()).isNotEmptyDirectory();
    }

    assertThat(home.path()).doesNotExist();
  }

  @Test
  void a_restart_keeps_the_rows_and_ends_the_old_databases_watches() {
    try (TestDatabase pawl = TestDatabase.start()) {
      pawl.database().run(tx -> tx.put(NOTES, "title", "text"));
      Watch old = pawl.database().watch(view -> view.get(NOTES, "title"), note -> {});

      pawl.restart();

      CompletableFuture<Optional<String>> delivered = new CompletableFuture<>();
      pawl.database().watch(view -> view.get(NOTES, "title"), delivered::complete);
      assertThat(Deadline.join(delivered)).contains("text");
      Deadline.await(() -> old.failure().isPresent());
    }
  }
}
