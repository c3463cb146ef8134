// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.DataKey.Purpose.STORAGE;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a [Thief] with one of the two KEKs finds after a replacement that was interrupted, and then
/// repeated. [KekReplacementProperties] also crashes members within a step.
final class KekReplacementTest {
  private static final String EARLIER_ROW = "removed before the replacement";
  private static final String LATER_ROW = "written after the replacement";

  @TempDir Path home;

  /// The steps are the rewrap, two rotations, two retirements and the erasure.
  @ParameterizedTest
  @CsvSource({"1, mvstore", "2, rocksdb", "3, mvstore", "4, rocksdb", "5, mvstore", "6, rocksdb"})
  void neither_kek_decrypts_a_file_of_the_other(int stepsTaken, String engine) throws Exception {
    Path oldKek = home.resolve("old-kek");
    Path newKek = home.resolve("new-kek");
    KekSource old = KekSource.generate(oldKek);
    KekSource both = KekSource.generate(newKek).replacing(old);
    Path earlier = Files.createDirectory(home.resolve("earlier"));
    Path meanwhile = Files.createDirectory(home.resolve("meanwhile"));
    Path later = Files.createDirectory(home.resolve("later"));
    NodeBuilder builder = Node.builder().data(home.resolve("data")).store(engine);

    builder.kek(old).create();
    try (Node node = builder.start()) {
      join(Ledger.put(node.database(), "earlier", EARLIER_ROW));
      node.backUp(earlier.resolve("backup"));
      node.database().run(tx -> tx.remove(Ledger.ENTRIES, "earlier"));
    }
    copyDiskTo(earlier);

    try (Node node = builder.kek(both).start()) {
      // A schedule might add this key, which the old KEK still wraps.
      node.database().keys().rotate(STORAGE);
      interruptAfter(stepsTaken, node.database().keys());
      node.backUp(meanwhile.resolve("backup"));
    }
    copyDiskTo(meanwhile);

    try (Node node = builder.start()) {
      node.database().keys().replaceKek();
      join(Ledger.put(node.database(), "later", LATER_ROW));
      node.backUp(later.resolve("backup"));
    }
    copyDiskTo(later);

    Thief ofEarlierFiles = new Thief(oldKek).steal(earlier);
    Thief ofLaterFiles = new Thief(newKek).steal(later);
    assertThat(ofEarlierFiles.hasRead(EARLIER_ROW)).isTrue();
    assertThat(ofLaterFiles.hasRead(LATER_ROW)).isTrue();

    Thief withOldKek = new Thief(oldKek).steal(earlier).steal(meanwhile).steal(later);
    assertThat(withOldKek.hasRead(LATER_ROW)).as("The old KEK reads a later row").isFalse();
    assertThat(withOldKek.dataKeys()).doesNotContainAnyElementsOf(ofLaterFiles.dataKeys());

    Thief withNewKek = new Thief(newKek).steal(later).steal(earlier);
    assertThat(withNewKek.hasRead(EARLIER_ROW)).as("The new KEK reads an earlier row").isFalse();
    assertThat(withNewKek.dataKeys()).doesNotContainAnyElementsOf(ofEarlierFiles.dataKeys());
  }

  private static void interruptAfter(int steps, Keys keys) {
    AtomicInteger taken = new AtomicInteger();
    assertThatThrownBy(() ->
            keys.replaceKek(progress -> {
              if (taken.incrementAndGet() == steps) {
                throw new IllegalStateException("Interrupted.");
              }
            }))
        .hasMessageContaining("Interrupted.");
  }

  private void copyDiskTo(Path directory) throws IOException {
    TestDirectories.copy(home.resolve("data"), directory.resolve("disk"));
  }
}
