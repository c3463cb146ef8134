// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.NonceLane;
import io.pawl.app.cli.offline.report.StateOutline;
import io.pawl.app.cli.offline.report.StoreOutline;
import io.pawl.app.cli.offline.report.TreeShape;
import io.pawl.app.cli.offline.report.TreeShape.Group;
import io.pawl.app.cli.offline.report.TreeShape.Level;
import io.pawl.core.DataKey;
import io.pawl.core.Database;
import io.pawl.core.Node;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.snapshot.Backup;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;

/// Inspects the disk that an arbitrary history has left. [PlantedDisk#inspect] checks that no row
/// is revealed, and that the directory does not change.
final class InspectProperties {
  enum Step {
    PUT_ROW,
    PUT_MANY_ROWS,
    PUT_LARGE_VALUE,
    RESTART,
    ROTATE_RAFT_KEY,
    ROTATE_STORAGE_KEY,
    COMPACT,
    REKEY
  }

  @Property(tries = 2, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
  void the_report_on_mvstore_is_true_and_harmless(
      @ForAll @Size(min = 2, max = 5) List<Step> history) throws IOException {
    check("mvstore", history);
  }

  @Property(tries = 2, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
  void the_report_on_rocksdb_is_true_and_harmless(
      @ForAll @Size(min = 2, max = 5) List<Step> history) throws IOException {
    check("rocksdb", history);
  }

  @Tag("long")
  @Property(tries = 30)
  void the_same_holds_for_longer_histories(
      @ForAll boolean isRocksDb, @ForAll @Size(max = 12) List<Step> history) throws IOException {
    check(isRocksDb ? "rocksdb" : "mvstore", history);
  }

  private static void check(String engine, List<Step> history) throws IOException {
    try (PlantedDisk disk = new PlantedDisk(engine)) {
      Outcome expected = play(disk, history);

      assertIsHarmless(disk);
      DiskReport report = disk.report();
      DiskReport stolen = PlantedDisk.report(disk.data, new KekLocation.Unconfigured());
      assertThat(stolen.exposed()).isEqualTo(report.exposed());
      assertThat(stolen.decrypted()).isEmpty();
      assertDescribes(report, expected);
    }
  }

  /// What the node itself reported before it stopped.
  private record Outcome(long rows, List<Long> keys) {}

  /// Ends with a commit, so that the log has a secret too.
  private static Outcome play(PlantedDisk disk, List<Step> history) {
    Node node = disk.start();
    try {
      int row = 0;
      for (Step step : Iterables.concat(history, List.of(Step.PUT_ROW))) {
        Database database = PlantedDisk.databaseOf(node);
        switch (step) {
          case PUT_ROW -> PlantedDisk.put(node, row, 1, 20);
          case PUT_MANY_ROWS -> PlantedDisk.put(node, row, 300, 100);
          case PUT_LARGE_VALUE -> PlantedDisk.put(node, row, 1, 10_000);
          case RESTART -> {
            node.close();
            node = disk.start();
          }
          case ROTATE_RAFT_KEY -> database.keys().rotate(DataKey.Purpose.RAFT);
          case ROTATE_STORAGE_KEY -> database.keys().rotate(DataKey.Purpose.STORAGE);
          case COMPACT -> database.compact();
          case REKEY -> database.keys().rekey();
        }
        row += 100;
      }
      node.backUp(backupOf(disk));
      Database database = PlantedDisk.databaseOf(node);
      return new Outcome(
          database.tables().getOrDefault(PlantedDisk.CARDS.name(), 0L),
          database.keys().list().stream().map(DataKey::id).toList());
    } finally {
      node.close();
    }
  }

  private static void assertIsHarmless(PlantedDisk disk) throws IOException {
    List<String> keyBytes = keyBytesOf(disk);
    for (String format : List.of("--json=false", "--json")) {
      Output stolen = PlantedDisk.inspect(disk.data, format);
      Output decrypted = PlantedDisk.inspect(disk.data, format, "--kek=" + disk.kek);

      assertThat(stolen.out()).doesNotContain(PlantedDisk.CARDS.name());
      assertThat(decrypted.out()).contains(PlantedDisk.CARDS.name());
      for (Output output : List.of(stolen, decrypted)) {
        assertThat(output.code()).as("%s", output).isZero();
        assertThat(output.out() + output.err()).doesNotContain(keyBytes);
      }
    }
  }

  /// Returns the encodings of the KEK, and of each key in the ring, both wrapped and unwrapped.
  private static List<String> keyBytesOf(PlantedDisk disk) throws IOException {
    List<byte[]> secrets = new ArrayList<>();
    secrets.add(Files.readAllBytes(disk.kek));
    try (Kek kek = new KekLocation.InFile(disk.kek).open()) {
      Backup backup = Backup.authenticate(backupOf(disk), kek);
      for (RingKey key : backup.ring().keys()) {
        secrets.add(key.wrapped().bytes().toArray());
        try (SecretBytes dek =
            kek.unwrap(KeyBinding.of(key, backup.cluster()), key.wrapped()).orElseThrow()) {
          secrets.add(dek.toArray(SecretAccess.granted()));
        }
      }
    }
    return secrets.stream().flatMap(secret -> PlantedDisk.encodingsOf(secret).stream()).toList();
  }

  private static Path backupOf(PlantedDisk disk) {
    return disk.home.resolve("backup");
  }

  private static void assertDescribes(DiskReport report, Outcome expected) {
    DiskReport.Decrypted decrypted = report.decrypted().orElseThrow();
    StateOutline state = decrypted.state().orElseThrow();
    assertThat(state.keys().items())
        .extracting(StateOutline.Key::id)
        .containsExactlyInAnyOrderElementsOf(expected.keys());
    assertThat(state.tables().items())
        .filteredOn(table -> table.name().equals(PlantedDisk.CARDS.name()))
        .extracting(StateOutline.Table::rows)
        .containsExactly(expected.rows());

    // The tree that the KEK reveals consists of the pages that a thief counts.
    TreeShape tree = decrypted.tree().orElseThrow();
    List<Group> groups = tree.levels().stream().flatMap(it -> it.groups().stream()).toList();
    StoreOutline store = report.exposed().store().orElseThrow();
    assertThat(tree.levels().stream().mapToLong(Level::pages).sum() + tree.overflowPages())
        .isEqualTo(store.pages());
    assertThat(groups.stream().mapToLong(Group::bytes).sum() + tree.overflowBytes())
        .isEqualTo(store.bytes());

    // Every epoch in the log is one that the registry has granted.
    assertThat(report.exposed().nonces()).isNotEmpty();
    for (NonceLane lane : report.exposed().nonces()) {
      assertThat(lane.name()).contains("n1");
      assertThat(state.registry().items())
          .filteredOn(row -> row.key() == lane.key() && row.slot().equals(lane.slot()))
          .extracting(StateOutline.Writer::lastEpoch)
          .containsExactly(lane.epochs().getLast().epoch());
    }
  }
}
