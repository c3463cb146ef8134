// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.SnapshotHeader;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** A backup that arrives in parts yields the same rows as its file, or is rejected. */
final class BackupReaderProperties {
  private static final InMemoryKek KEK = new InMemoryKek(1);
  private static final int SEGMENT_BYTES = 64 << 10;

  /** Longer than the header. */
  private static final int MIN_PART_BYTES = 200;

  private final LocalStore store = TestStates.newStore();
  private final Bytes backup;

  BackupReaderProperties() throws IOException {
    backup = backUpWithRowOf(2 * SEGMENT_BYTES, store);
  }

  private static Bytes backUpWithRowOf(int bytes, LocalStore store) throws IOException {
    StoreApplier applier = TestStates.bootstrap(store);
    store.commit(Map.of(Bytes.utf8("large"), Optional.of(Bytes.wrap(new byte[bytes]))));
    Path file = Files.createTempFile("pawl", ".backup");
    try {
      var unused = applier.writeSnapshot(file);
      return Bytes.wrap(Files.readAllBytes(file));
    } finally {
      Files.delete(file);
    }
  }

  @Property(tries = 30)
  void the_rows_do_not_depend_on_the_parts(
      @ForAll @IntRange(min = MIN_PART_BYTES, max = 3 * SEGMENT_BYTES) int partBytes) {
    Map<Bytes, Bytes> expected = new TreeMap<>();
    store.scan(Bytes.EMPTY, (key, row) -> expected.put(key, row) == null);

    assertThat(read(backup, partBytes)).isEqualTo(expected);
  }

  @Property(tries = 30)
  void a_truncated_extended_or_modified_backup_is_rejected(
      @ForAll @IntRange(min = MIN_PART_BYTES, max = 2 * SEGMENT_BYTES) int position,
      @ForAll @IntRange(min = MIN_PART_BYTES, max = 3 * SEGMENT_BYTES) int partBytes) {
    byte[] modified = backup.toArray();
    modified[position] ^= 1;
    int header = SnapshotHeader.decode("backup", backup).encode().length();

    for (Bytes damaged :
        List.of(
            backup.prefix(position),
            backup.prefix(header + SEGMENT_BYTES + position % 18),
            backup.concat(backup.prefix(position)),
            Bytes.wrap(modified))) {
      assertThatThrownBy(() -> read(damaged, partBytes)).hasMessageContaining("SNAPSHOT_MALFORMED");
    }
  }

  /** A full key ring is such a row, if the KEK produces long ciphertexts. */
  @Example
  @Tag("faults")
  void the_largest_row_that_a_command_may_write_is_read() throws IOException {
    Bytes largest = backUpWithRowOf(WriteLimits.MAX_ROW_BYTES, TestStates.newStore());

    assertThat(read(largest, 1 << 20)).containsKey(Bytes.utf8("large"));
  }

  @Example
  @Tag("faults")
  void a_row_is_not_buffered_without_limit() throws IOException {
    Bytes crafted = backUpWithRowOf(WriteLimits.MAX_ROW_BYTES + (2 << 20), TestStates.newStore());

    assertThatThrownBy(() -> read(crafted, 1 << 20)).hasMessageContaining("SNAPSHOT_MALFORMED");
  }

  private static Map<Bytes, Bytes> read(Bytes file, int partBytes) {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    UnwrappedKeys member = new UnwrappedKeys(KEK, new Keystore(new ClusterId(8, 9)));
    try (BackupReader reader = new BackupReader(file.prefix(MIN_PART_BYTES), member)) {
      for (int start = 0; start < file.length(); start += partBytes) {
        int end = Math.min(start + partBytes, file.length());
        reader.read(file.prefix(end).suffix(start), end == file.length(), rows::put);
      }
    }
    return rows;
  }
}
