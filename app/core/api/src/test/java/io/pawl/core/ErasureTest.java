// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.DataKey.Purpose.STORAGE;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a [Thief] finds in the members' directories. n0 and n2 use MVStore, and n1 RocksDB.
final class ErasureTest {
  private static final String CARD = "4111111111111111";
  private static final String OWNER = "Alice Example";

  @TempDir Path home;

  private Path oldKek;
  private Path newKek;

  @BeforeEach
  void generateKeks() {
    oldKek = home.resolve("old-kek");
    newKek = home.resolve("new-kek");
    Stream.of(oldKek, newKek).forEach(KekSource::generate);
  }

  @Test
  void replacing_a_leaked_kek_leaves_the_thief_nothing_old_or_new() throws Exception {
    KekSource both = KekSource.file(newKek).replacing(KekSource.file(oldKek));
    Path oldDisks = home.resolve("old-disks");
    List<Long> oldKeys;
    try (Nodes nodes = new Nodes(home.resolve("cluster"), 3)) {
      nodes.expect(nodes.builderWithoutId(0).kek(KekSource.file(oldKek)).create());
      nodes.startAll(node -> nodes.builder(node).kek(KekSource.file(oldKek)));
      nodes.database(0).run(ErasureTest::putOtherRows);
      join(Ledger.put(nodes.database(0), CARD, OWNER));
      oldKeys = keyIds(nodes.database(0));
      // A compaction makes the engines write the row to their files.
      nodes.database(0).compact();
      nodes.database(0).run(tx -> tx.remove(Ledger.ENTRIES, CARD));
      nodes.stopAll();
      TestDirectories.copy(home.resolve("cluster"), oldDisks);
      for (int node = 0; node < 3; node++) {
        Thief thief = new Thief(oldKek).steal(nodes.data(node));
        assertThat(List.of(CARD, OWNER)).as("What n%s has removed", node).allMatch(thief::hasRead);
        assertThat(thief.dataKeys()).containsAll(oldKeys);
      }

      nodes.startAll(node -> nodes.builder(node).kek(both));
      nodes.database(1).keys().replaceKek();
      join(Ledger.put(nodes.database(2), "later key", "later value"));
      nodes.database(2).compact();
    }

    for (String node : List.of("n0", "n1", "n2")) {
      Path disk = home.resolve("cluster").resolve(node);
      Thief withBothKeks = new Thief(oldKek, newKek).steal(disk);
      assertThat(List.of("still here", "later key", "later value")).allMatch(withBothKeks::hasRead);
      assertThat(List.of(CARD, OWNER))
          .as("What %s has removed", node)
          .noneMatch(withBothKeks::hasRead);
      assertThat(withBothKeks.dataKeys()).hasSize(2).doesNotContainAnyElementsOf(oldKeys);
      assertThat(withBothKeks.stores()).hasSize(1);

      Thief withOldDisks = new Thief(oldKek).steal(oldDisks).steal(disk);
      assertThat(List.of("later key", "later value")).noneMatch(withOldDisks::hasRead);
      assertThat(withOldDisks.stores()).doesNotContainAnyElementsOf(withBothKeks.stores());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void a_retired_key_is_in_no_file(String engine) throws Exception {
    Path data = home.resolve("data");
    NodeBuilder builder = Node.builder().data(data).kek(KekSource.file(oldKek)).store(engine);
    builder.create();
    long retired;
    try (Node node = builder.start()) {
      node.database().run(ErasureTest::putOtherRows);
      join(Ledger.put(node.database(), CARD, OWNER));
      retired = node.database().keys().active(STORAGE);
    }
    Thief before = new Thief(oldKek).steal(data);
    assertThat(before.dataKeys()).contains(retired);

    try (Node node = builder.start()) {
      node.database().run(tx -> tx.remove(Ledger.ENTRIES, CARD));
      node.database().keys().rotate(STORAGE);
      node.database().keys().retire(retired);
    }

    Thief after = new Thief(oldKek).steal(data);
    assertThat(after.dataKeys()).hasSize(2).doesNotContain(retired);
    assertThat(List.of(CARD, OWNER)).noneMatch(after::hasRead);
    assertThat(after.stores()).hasSize(1).doesNotContainAnyElementsOf(before.stores());
  }

  @Test
  void an_erasure_deletes_staged_backups_and_fails_while_other_data_is_in_the_directory()
      throws Exception {
    Path data = home.resolve("data");
    NodeBuilder builder = Node.builder().data(data).kek(KekSource.file(oldKek)).store("mvstore");
    builder.create();
    long old;
    try (Node node = builder.start()) {
      Keys keys = node.database().keys();
      old = keys.active(STORAGE);
      // As an abandoned download and a stalled scheduled backup leave them.
      node.backUp(home.resolve("backup"));
      Files.copy(home.resolve("backup"), data.resolve("pawl.internal/backup"));
      Files.copy(home.resolve("backup"), data.resolve("pawl.internal/scheduled"));
      keys.rotate(STORAGE);
      Files.createDirectories(data.resolve("nginx/log"));
      String member = node.database().members().get(0).id();
      List<Path> others =
          List.of(data.resolve("n1-00000000/log"), data.resolve(member + "/store-uninstalled"));

      for (Path other : others) {
        Files.createDirectories(other);
        assertThatThrownBy(() -> keys.retire(old)).hasMessageContaining("Delete or move them");
        Files.delete(other);
      }
      keys.retire(old);
    }

    assertThat(new Thief(oldKek).steal(data).dataKeys()).hasSize(2).doesNotContain(old);
  }

  /// Slow, because a member waits until the keys have been unchanged for 30 seconds.
  @Tag("long")
  @Test
  void a_rotation_alone_rewrites_the_store_in_the_background() throws Exception {
    Path data = home.resolve("data");
    NodeBuilder builder = Node.builder().data(data).kek(KekSource.file(oldKek)).store("mvstore");
    builder.create();
    builder.start().close();
    Thief before = new Thief(oldKek).steal(data);

    try (Node node = builder.start()) {
      Path store = data.resolve(node.database().members().get(0).id() + "/store-mvstore");
      StoreIdentity original = StoreIdentity.now(store);
      node.database().keys().rotate(STORAGE);
      Deadline.await(original::hasBeenReplaced);
    }

    assertThat(new Thief(oldKek).steal(data).stores())
        .hasSize(1)
        .doesNotContainAnyElementsOf(before.stores());
  }

  /// The rotations keep the keys from settling, which would also lead to a rewrite.
  @Tag("faults")
  @Test
  void a_node_that_resumes_its_join_after_a_rekey_rewrites_its_store_at_once() throws Exception {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.expect(nodes.builderWithoutId(0).kek(KekSource.file(oldKek)).create());
      nodes.startAll(node -> nodes.builder(node).kek(KekSource.file(oldKek)));
      join(Ledger.put(nodes.database(1), CARD, OWNER));
      nodes.database(1).compact();
      Path store = nodes.data(1).resolve(nodes.memberIds(1).get(1) + "/store-rocksdb");
      nodes.remove(1, 0);
      nodes.stop(1);
      markAsJoining(nodes.data(1));
      nodes.database(0).run(tx -> tx.remove(Ledger.ENTRIES, CARD));
      nodes.database(0).keys().rekey();
      assertThat(new Thief(oldKek).steal(nodes.data(1)).hasRead(CARD))
          .as("A rekey does not reach a node that is not a member")
          .isTrue();
      StoreIdentity original = StoreIdentity.now(store);

      nodes.start(1, nodes.builder(1).kek(KekSource.file(oldKek))).awaitReady(Deadline.TIMEOUT);

      Deadline.await(() -> {
        nodes.database(0).keys().rotate(STORAGE);
        return original.hasBeenReplaced();
      });
    }
    assertThat(new Thief(oldKek).steal(home.resolve("n1")).hasRead(CARD)).isFalse();
  }

  private static void markAsJoining(Path data) throws IOException {
    Forgeries.editManifest(data, json -> json.replace("\"accepted\":true", "\"accepted\":false"));
  }

  /// Enough rows that MVStore does not reuse all of its file at the next commit.
  private static void putOtherRows(Transaction tx) {
    for (int i = 0; i < 1000; i++) {
      tx.put(Ledger.ENTRIES, "other-" + i, "still here");
    }
  }

  private static List<Long> keyIds(Database database) {
    return database.keys().list().stream().map(DataKey::id).toList();
  }
}
