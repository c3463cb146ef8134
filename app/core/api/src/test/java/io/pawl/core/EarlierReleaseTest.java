// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import com.google.common.io.Resources;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Files that applications wrote on Pawl 3.0, under the KEK of {@link Nodes}. Each backup that
 * restores has replaced the file above it, which is refused.
 *
 * <pre>
 * notebook.zip          the data directory of the tutorial's notebook, after a key rotation
 * notebook.backup       taken after starting 3.0 on that directory
 * ledger-plain.backup   an application with a sealed table, and a counter in a plain one
 * ledger.backup         at application version 1, which has moved the counter to a sealed table
 * </pre>
 */
@Execution(ExecutionMode.CONCURRENT)
final class EarlierReleaseTest {
  @TempDir Path home;

  @Test
  void a_data_directory_is_refused_untouched_and_its_backup_restores() throws IOException {
    try (Nodes nodes = new Nodes(home, 1);
        FileSystem zip = FileSystems.newFileSystem(fixture("notebook.zip"))) {
      Path data = nodes.data(0);
      for (Path entry : TestDirectories.listRecursively(zip.getPath(""))) {
        Files.copy(entry, data.resolve(entry.toString()));
      }
      List<Path> paths = TestDirectories.listRecursively(data);
      Map<Path, HashCode> hashes = TestDirectories.hashes(data);

      NodeBuilder standalone =
          Node.builder()
              .name("n0")
              .data(data)
              .store("mvstore")
              .kek(new KekSource(() -> new InMemoryKek(1)));
      assertThatThrownBy(standalone::start)
          .hasMessageStartingWith("CLUSTER_TOO_OLD")
          .hasMessageContainingAll("Node.backUp", "empty data directory", "NodeBuilder.restore");
      assertThat(TestDirectories.listRecursively(data)).hasSameElementsAs(paths);
      assertThat(TestDirectories.hashes(data)).isEqualTo(hashes);

      nodes.wipe(0);
      nodes.expect(standalone.restore(fixture("notebook.backup")));
      nodes.startAll();
      assertThat(read(nodes, "note", "spare key")).contains("under the third flowerpot");
      retireOldKeysAndRestart(nodes);
      assertThat(read(nodes, "note", "spare key")).contains("under the third flowerpot");
      assertThat(read(nodes, "note", "bicycle lock")).contains("2718");
    }
  }

  @Test
  @Tag("faults")
  void a_backup_restores_only_once_its_plain_rows_are_in_a_sealed_table() throws IOException {
    try (Nodes nodes = new Nodes(home, 1)) {
      assertRefusesPlainTable(nodes.builderWithoutId(0));

      nodes.expect(nodes.builderWithoutId(0).restore(fixture("ledger.backup")));
      nodes.startAll();
      retireOldKeysAndRestart(nodes);

      assertThat(read(nodes, "entry", "key")).contains("value");
      assertThat(read(nodes, "counter", "writes")).contains("1");
    }
  }

  @Test
  @Tag("faults")
  void a_directory_that_has_refused_a_backup_can_get_an_empty_database() {
    try (Nodes nodes = new Nodes(home, 1)) {
      assertRefusesPlainTable(nodes.builderWithoutId(0));

      nodes.startAll();

      assertThat(read(nodes, "entry", "key")).isEmpty();
    }
  }

  private void assertRefusesPlainTable(NodeBuilder builder) {
    assertThatThrownBy(() -> builder.restore(fixture("ledger-plain.backup")))
        .hasMessageStartingWith("TABLE_UNKNOWN")
        .hasMessageContaining("move its rows to a sealed table");
  }

  /** Both backups have two rows, which must end up counted under the new storage key. */
  private static void retireOldKeysAndRestart(Nodes nodes) {
    join(nodes.database(0).upgrade());
    Keys keys = nodes.database(0).keys();
    List<Long> active = Stream.of(Purpose.values()).map(it -> join(keys.active(it))).toList();
    List<Long> old =
        join(keys.list()).stream().map(DataKey::id).filter(id -> !active.contains(id)).toList();
    assertThat(old).isNotEmpty();
    old.forEach(id -> join(keys.retire(id)));

    nodes.startAll();
    assertThat(join(nodes.database(0).keys().list())).hasSize(2).anyMatch(key -> key.rows() == 2);
  }

  private static Optional<String> read(Nodes nodes, String table, String key) {
    return join(
        nodes.database(0).transact(tx -> tx.get(Table.of(table, Codec.UTF_8, Codec.UTF_8), key)));
  }

  private Path fixture(String name) throws IOException {
    return Files.write(
        home.resolve(name),
        Resources.toByteArray(Resources.getResource("golden/pawl-3.0/" + name)));
  }
}
