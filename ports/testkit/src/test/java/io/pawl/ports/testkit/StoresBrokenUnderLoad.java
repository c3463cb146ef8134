// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.store.WriterRegistryStore.MAX_COMMIT_BYTES;
import static io.pawl.ports.store.WriterRegistryStore.MAX_COMMIT_CHANGES;
import static io.pawl.ports.store.WriterRegistryStore.MAX_KEY_BYTES;
import static io.pawl.ports.store.WriterRegistryStore.MAX_ROW_BYTES;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.BrokenStores.Broken;
import io.pawl.ports.testkit.BrokenStores.BrokenInMemory;
import io.pawl.ports.testkit.BrokenStores.EngineUnderTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;

/// More [BrokenStores], whose defects need large data, many calls, threads or a full disk.
final class StoresBrokenUnderLoad {
  private StoresBrokenUnderLoad() {}

  abstract static class RejectsCommits extends BrokenInMemory {
    abstract boolean isTooLarge(Map<Bytes, Optional<Bytes>> changes);

    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void commit(Map<Bytes, Optional<Bytes>> changes) {
          if (isTooLarge(changes)) {
            throw new Fault(StoreError.STORE_UNAVAILABLE, "The commit is too large.");
          }
          super.commit(changes);
        }
      };
    }
  }

  @Breaks("the_largest_key_and_row_fit")
  static final class RejectsTheLongestKey extends RejectsCommits {
    @Override
    boolean isTooLarge(Map<Bytes, Optional<Bytes>> changes) {
      return changes.keySet().stream().anyMatch(key -> key.length() >= MAX_KEY_BYTES);
    }
  }

  @Breaks("the_largest_key_and_row_fit")
  static final class RejectsTheLargestRow extends RejectsCommits {
    @Override
    boolean isTooLarge(Map<Bytes, Optional<Bytes>> changes) {
      return changes.values().stream()
          .anyMatch(row -> row.orElse(Bytes.EMPTY).length() >= MAX_ROW_BYTES);
    }
  }

  @Breaks("the_largest_commit_fits")
  static final class RejectsTheMostChanges extends RejectsCommits {
    @Override
    boolean isTooLarge(Map<Bytes, Optional<Bytes>> changes) {
      return changes.size() >= MAX_COMMIT_CHANGES;
    }
  }

  @Breaks("the_largest_commit_fits")
  static final class RejectsTheMostBytes extends RejectsCommits {
    @Override
    boolean isTooLarge(Map<Bytes, Optional<Bytes>> changes) {
      return FileStore.sizeOf(changes) >= MAX_COMMIT_BYTES;
    }
  }

  @Breaks("readers_see_all_of_a_commit_or_none")
  static final class SplitsCommitsEvery1000Changes extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void commit(Map<Bytes, Optional<Bytes>> changes) {
          for (var part : Iterables.partition(changes.entrySet(), 1000)) {
            super.commit(ImmutableMap.copyOf(part));
            // The in-memory store's lock is unfair, and would otherwise keep readers out.
            LockSupport.parkNanos(1);
          }
        }
      };
    }
  }

  @Breaks("concurrent_lookups_return_their_own_rows")
  static final class SharesItsKeyBuffer extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        private final byte[] buffer = new byte[MAX_KEY_BYTES];

        @Override
        public Optional<Bytes> get(Bytes key) {
          System.arraycopy(key.toArray(), 0, buffer, 0, key.length());
          return super.get(Bytes.wrap(Arrays.copyOf(buffer, key.length())));
        }
      };
    }
  }

  @Breaks("a_stopped_scan_releases_its_reader")
  static final class LeaksAReaderSlotIfTheVisitorThrows extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        private final Semaphore slots = new Semaphore(126);

        @Override
        public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
          if (!slots.tryAcquire()) {
            throw new Fault(StoreError.STORE_UNAVAILABLE, "Too many readers.");
          }
          super.scan(from, visitor);
          slots.release();
        }
      };
    }
  }

  @Breaks("a_stopped_scan_releases_its_reader")
  static final class LeaksAFileIfTheVisitorReturnsFalse extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        private final ResourceStack leaked = new ResourceStack();

        @Override
        public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
          super.scan(from, visitor.or((key, row) -> leakFile()));
        }

        private boolean leakFile() {
          try {
            leaked.add(Files.newInputStream(Path.of("pom.xml")));
            return false;
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }

        @Override
        public void close() {
          try (leaked) {
            super.close();
          }
        }
      };
    }
  }

  @Breaks("a_failed_write_is_reported")
  static final class SwallowsWriteErrorsInSync extends Broken {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void sync() {
          try {
            super.sync();
          } catch (Fault expected) {
            // The defect.
          }
        }
      };
    }
  }

  @Breaks("a_failed_write_is_reported")
  static final class SwallowsWriteErrorsInCommit extends Broken {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void commit(Map<Bytes, Optional<Bytes>> changes) {
          if (canWriteJournal()) {
            super.commit(changes);
          }
        }

        // Writes one byte, far into a file that it then deletes.
        private boolean canWriteJournal() {
          try (FileChannel journal =
              FileChannel.open(file.resolveSibling("journal"), CREATE, WRITE, DELETE_ON_CLOSE)) {
            return journal.write(ByteBuffer.allocate(1), 2 << 20) == 1;
          } catch (IOException e) {
            return false;
          }
        }
      };
    }
  }

  @Breaks("a_failed_write_is_reported")
  static final class AppendsBehindATornWrite extends EngineUnderTest {
    @Override
    public WriterRegistryStore open(Path directory) {
      return FileStore.open(directory, this::save, this::save);
    }

    private void save(Path file, Bytes content) throws IOException {
      Path torn = file.resolveSibling("torn");
      if (Files.exists(torn)) {
        Files.write(file, content.toArray(), APPEND);
      } else {
        Files.createFile(torn);
        DurableFile.replace(file, content);
        Files.delete(torn);
      }
    }
  }

  /// Pretends to compact its files after every 100 commits.
  private static class CompactingStore extends ForwardingStore {
    private int commits;

    CompactingStore(WriterRegistryStore delegate) {
      super(delegate);
    }

    int compactions() {
      return commits / 100;
    }

    @Override
    public void commit(Map<Bytes, Optional<Bytes>> changes) {
      commits++;
      super.commit(changes);
    }
  }

  @Breaks("overwritten_rows_do_not_fill_the_disk")
  static final class NeverRenamesTheCompactedFile extends Broken {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new CompactingStore(correct) {
        @Override
        public void close() {
          super.close();
          if (compactions() > 0) {
            delete(file);
          }
        }
      };
    }
  }

  @Breaks("overwritten_rows_do_not_fill_the_disk")
  static final class CompactsAwayTheFileOfAScan extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new CompactingStore(correct) {
        @Override
        public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
          int before = compactions();
          super.scan(from, (key, row) -> compactions() == before && visitor.test(key, row));
        }
      };
    }
  }

  @Breaks("overwritten_rows_do_not_fill_the_disk")
  static final class CompactsAwayTombstones extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new CompactingStore(correct) {
        private final Map<Bytes, Optional<Bytes>> deleted = new HashMap<>();

        @Override
        public void commit(Map<Bytes, Optional<Bytes>> changes) {
          Maps.filterValues(changes, Optional::isEmpty)
              .keySet()
              .forEach(key -> deleted.put(key, get(key)));
          super.commit(changes);
        }

        @Override
        public void close() {
          if (compactions() > 0) {
            super.commit(deleted);
          }
          super.close();
        }
      };
    }
  }

  @Breaks("a_kill_during_compaction_loses_no_synced_commit")
  static final class DeletesItsFileBeforeRewritingIt extends Broken {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void sync() {
          delete(file);
          // A real compaction takes time. This rewrite alone can end before the kill arrives.
          Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(1));
          super.sync();
        }
      };
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Breaks("a_scrub_does_not_disturb_commits")
  static final class TakesACommitDuringAScrubForCorruption extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        private final AtomicLong commits = new AtomicLong();

        @Override
        public void commit(Map<Bytes, Optional<Bytes>> changes) {
          commits.incrementAndGet();
          super.commit(changes);
        }

        @Override
        public void verifyFiles(IntConsumer pace) {
          long before = commits.get();
          pace.accept(1);
          if (commits.get() != before) {
            throw new Fault(StoreError.STORE_CORRUPTED, "The files have changed.");
          }
        }
      };
    }
  }

  @Breaks("a_scrub_does_not_disturb_commits")
  static final class TakesAStoppedScrubForCorruption extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void verifyFiles(IntConsumer pace) {
          try {
            pace.accept(1);
          } catch (RuntimeException e) {
            throw new Fault(StoreError.STORE_CORRUPTED, "The check failed.", e);
          }
        }
      };
    }
  }
}
