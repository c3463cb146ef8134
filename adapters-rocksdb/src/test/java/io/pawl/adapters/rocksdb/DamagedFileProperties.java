// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.BeforeProperty;

/// Damage to one file leaves a prefix of the commits, or is reported as corruption.
final class DamagedFileProperties {
  private static final int COMMITS = 4;
  private static final int BLOCK_SIZE = 4096;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private Path home = Path.of("");

  /// The rows after each number of commits.
  private final List<Map<Bytes, Bytes>> states = new ArrayList<>();

  enum Shutdown {
    CLEAN,
    CRASH
  }

  enum Damage {
    FLIPPED_BIT,
    ZEROED_BLOCK,
    TRUNCATION,
    DELETION;

    void applyTo(Path file, int position) throws IOException {
      byte[] content = Files.readAllBytes(file);
      Files.delete(file);
      if (this != DELETION) {
        Files.write(file, content.length == 0 ? content : alter(content, position));
      }
    }

    private byte[] alter(byte[] content, int position) {
      int offset = position / Byte.SIZE % content.length;
      if (this == FLIPPED_BIT) {
        content[offset] ^= (byte) (1 << (position % Byte.SIZE));
      } else if (this == ZEROED_BLOCK) {
        int start = offset - offset % BLOCK_SIZE;
        Arrays.fill(content, start, Math.min(content.length, start + BLOCK_SIZE), (byte) 0);
      }
      return this == TRUNCATION ? Arrays.copyOf(content, offset) : content;
    }
  }

  /// Writes one SST per commit. A copy of the open store is what a crash would leave.
  @BeforeProperty
  void createStores() throws IOException {
    home = Files.createTempDirectory("pawl-rocksdb");
    Path original = Files.createDirectory(home.resolve(Shutdown.CLEAN.name()));
    try (WriterRegistryStore store = new RocksEngine().open(original)) {
      states.add(rows(store));
      for (int n = 0; n < COMMITS; n++) {
        Optional<Bytes> row = Optional.of(Bytes.utf8(Integer.toString(n).repeat(3000)));
        store.commit(Map.of(Bytes.utf8("latest"), row, Bytes.utf8("row" + n), row));
        store.sync();
        states.add(rows(store));
      }
      copy(original, home.resolve(Shutdown.CRASH.name()));
    }
  }

  @AfterProperty
  void deleteStores() throws IOException {
    MoreFiles.deleteRecursively(home);
  }

  @Provide
  Arbitrary<String> globs() {
    return Arbitraries.of("CURRENT", "MANIFEST-*", "OPTIONS-*", "IDENTITY", "*.sst", "*.log");
  }

  @Provide
  Arbitrary<Integer> positions() {
    return Arbitraries.integers()
        .between(0, 1 << 24)
        .withDistribution(RandomDistribution.uniform());
  }

  @Property(shrinking = ShrinkingMode.OFF)
  void damage_is_reported_as_corruption_or_leaves_a_prefix(
      @ForAll Shutdown shutdown,
      @ForAll("globs") String glob,
      @ForAll("positions") int choice,
      @ForAll Damage damage,
      @ForAll("positions") int position)
      throws IOException {
    Path directory = copyOf(shutdown);
    List<Path> files = find(directory, glob);
    damage.applyTo(files.get(choice % files.size()), position);

    List<Map<Bytes, Bytes>> permitted =
        shutdown == Shutdown.CLEAN ? List.of(states.get(COMMITS)) : states;
    readUnlessCorrupted(directory).ifPresent(rows -> assertThat(rows).isIn(permitted));
  }

  /// One bit turns the type of an ordinary record into that of a recycled log's.
  @Example
  void a_recyclable_record_in_the_manifest_does_not_hang() throws IOException {
    Path directory = copyOf(Shutdown.CRASH);
    Path manifest = directory.resolve(Files.readString(directory.resolve("CURRENT")).strip());
    byte[] content = Files.readAllBytes(manifest);
    int secondRecord = 7 + Byte.toUnsignedInt(content[4]) + 256 * Byte.toUnsignedInt(content[5]);
    content[secondRecord + 6] ^= 4;
    Files.write(manifest, content);

    assertThat(readUnlessCorrupted(directory)).isEmpty();
  }

  @Example
  void a_missing_manifest_is_corruption() throws IOException {
    Path directory = copyOf(Shutdown.CRASH);
    for (Path manifest : find(directory, "MANIFEST-*")) {
      Files.delete(manifest);
    }

    assertThat(readUnlessCorrupted(directory)).isEmpty();
  }

  private static Optional<Map<Bytes, Bytes>> readUnlessCorrupted(Path directory) {
    return assertTimeoutPreemptively(
        TIMEOUT,
        () -> {
          try (WriterRegistryStore store = new RocksEngine().open(directory)) {
            return Optional.of(rows(store));
          } catch (Fault fault) {
            assertThat(fault.sentinel()).as(fault.detail()).isEqualTo(StoreError.STORE_CORRUPTED);
            return Optional.empty();
          }
        });
  }

  private static Map<Bytes, Bytes> rows(WriterRegistryStore store) {
    Map<Bytes, Bytes> rows = new HashMap<>();
    store.scan(Bytes.EMPTY, (key, row) -> rows.put(key, row) == null);
    return rows;
  }

  private Path copyOf(Shutdown shutdown) throws IOException {
    Path directory = home.resolve("damaged");
    if (Files.exists(directory)) {
      MoreFiles.deleteRecursively(directory);
    }
    copy(home.resolve(shutdown.name()), directory);
    return directory;
  }

  private static void copy(Path source, Path target) throws IOException {
    Files.createDirectory(target);
    for (Path file : MoreFiles.listFiles(source)) {
      Files.copy(file, target.resolve(file.getFileName()));
    }
  }

  private static List<Path> find(Path directory, String glob) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
      return ImmutableList.sortedCopyOf(files);
    }
  }
}
