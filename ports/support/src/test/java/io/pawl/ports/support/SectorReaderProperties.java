// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static io.pawl.ports.support.SectorReader.SECTOR_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.AfterProperty;

final class SectorReaderProperties {
  static final int LAST_SECTOR = 5;

  private final byte[] content = new byte[LAST_SECTOR * SECTOR_BYTES + 100];
  private final Path directory;
  private final Path file;

  SectorReaderProperties() throws IOException {
    new Random(1).nextBytes(content);
    directory = Files.createTempDirectory("pawl-sectors");
    file = Files.write(directory.resolve("file"), content);
  }

  /// Fails if the reader has left a file behind.
  @AfterProperty
  void delete() throws IOException {
    Files.delete(file);
    Files.delete(directory);
  }

  private SectorReader open(IntPredicate sectorFails) throws IOException {
    return open(file, Duration.ZERO, sectorFails);
  }

  private SectorReader open(Path path, Duration retryDelay, IntPredicate sectorFails)
      throws IOException {
    RandomAccessFile faulty =
        new RandomAccessFile(file.toFile(), "r") {
          @Override
          public int read(byte[] target, int from, int length) throws IOException {
            int start = (int) getFilePointer();
            int last = (start + length - 1) / SECTOR_BYTES;
            if (length > 0
                && IntStream.rangeClosed(start / SECTOR_BYTES, last).anyMatch(sectorFails)) {
              throw new IOException("Input/output error");
            }
            return super.read(target, from, length);
          }
        };
    return new SectorReader(path, faulty, retryDelay);
  }

  @Property(tries = 25)
  void exactly_the_bad_sectors_are_replaced(
      @ForAll @Size(max = 3) Set<@IntRange(max = LAST_SECTOR) Integer> bad,
      @ForAll @IntRange(max = LAST_SECTOR * SECTOR_BYTES) int start)
      throws IOException {
    byte[] expected = content.clone();
    for (int sector : bad) {
      int end = Math.min((sector + 1) * SECTOR_BYTES, content.length);
      Arrays.fill(expected, sector * SECTOR_BYTES, end, SectorReader.FILLER);
    }

    try (SectorReader in = open(bad::contains)) {
      in.seek(start);

      assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOfRange(expected, start, content.length));
      assertThat(in.hasBadSectorSince(start))
          .isEqualTo(bad.stream().anyMatch(sector -> sector >= start / SECTOR_BYTES));
      assertThat(in.hasBadSectorSince(content.length)).isFalse();
    }
  }

  @Property
  void a_transient_error_changes_nothing(
      @ForAll @IntRange(max = LAST_SECTOR) int flaky,
      @ForAll @IntRange(min = 1, max = SectorReader.RETRIES) int failures)
      throws IOException {
    AtomicInteger left = new AtomicInteger(failures);

    try (SectorReader in = open(sector -> sector == flaky && left.getAndDecrement() > 0)) {
      assertThat(in.readAllBytes()).isEqualTo(content);
      assertThat(in.hasBadSectorSince(0)).isFalse();
    }
  }

  @Example
  void a_file_that_cannot_be_opened_has_no_bad_sector() {
    Path missing = directory.resolve("missing");

    assertThatThrownBy(() -> SectorReader.readAll(missing)).isInstanceOf(NoSuchFileException.class);
    assertThat(SectorReader.findBadSector(missing)).isEmpty();
    assertThat(SectorReader.findBadSector(directory)).isEmpty();
  }

  @Example
  void an_intact_file_reads_the_same_whole_or_bytewise() throws IOException {
    assertThat(SectorReader.readAll(file)).isEqualTo(content);
    assertThat(SectorReader.findBadSector(directory)).isEmpty();
    try (SectorReader in = SectorReader.open(file)) {
      in.seek(content.length - 1);

      assertThat(in.read()).isEqualTo(Byte.toUnsignedInt(content[content.length - 1]));
      assertThat(in.read()).isEqualTo(-1);
    }
  }

  /// Filler would pass for corruption, and the member would discard intact data.
  @Example
  void a_failure_is_thrown_if_the_whole_file_has_become_inaccessible() throws IOException {
    Path aside = directory.resolve("aside");
    try (SectorReader in = open(sector -> true)) {
      Files.move(file, aside);

      assertThatThrownBy(in::read).isInstanceOf(NoSuchFileException.class);
    } finally {
      Files.move(aside, file);
    }
  }

  @Example
  void a_failure_is_thrown_if_the_whole_disk_fails() throws IOException {
    for (String failing : List.of("open TEMP", "write TEMP", "sync TEMP")) {
      RecordingFileSystem disk = new RecordingFileSystem(directory);
      disk.failAt(failing);

      try (SectorReader in = open(disk.getPath("file"), Duration.ZERO, sector -> true)) {
        assertThatIOException()
            .isThrownBy(in::read)
            .satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(1));
      }
    }
  }

  @Example
  void a_reader_of_evidence_does_not_test_the_disk() throws IOException {
    RecordingFileSystem disk = new RecordingFileSystem(directory);

    try (SectorReader in = open(disk.getPath("file"), Duration.ZERO, sector -> sector == 1)) {
      assertThat(SectorReader.withoutWriting(in::readAllBytes)).hasSameSizeAs(content);
      assertThat(in.hasBadSectorSince(0)).isTrue();
    }
    assertThat(disk.operations).isEmpty();
  }

  @Example
  void a_closed_reader_fails_instead_of_returning_filler() throws IOException {
    SectorReader in = SectorReader.open(file);

    in.close();

    assertThatIOException().isThrownBy(in::read);
  }

  @Example
  void only_the_first_sector_of_a_bad_run_is_retried() throws IOException {
    Multiset<Integer> reads = HashMultiset.create();
    Duration delay = Duration.ofMillis(5);
    long start = System.nanoTime();

    try (SectorReader in = open(file, delay, reads::add)) {
      in.readAllBytes();
    }

    // Each sector is first read as part of a larger range, and then by itself.
    assertThat(reads.count(0)).isEqualTo(2 + SectorReader.RETRIES);
    assertThat(reads.count(1)).isEqualTo(2);
    assertThat(System.nanoTime() - start)
        .isGreaterThanOrEqualTo(SectorReader.RETRIES * delay.toNanos());
  }
}
