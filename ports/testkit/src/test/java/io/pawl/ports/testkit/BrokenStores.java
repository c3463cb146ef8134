// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.GuardedStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;

/// Engines that each violate one rule of [StoreContract]. [ContractsTest] runs them.
final class BrokenStores {
  static final String POWER_LOSS_RULE = "a_power_loss_loses_only_unsynced_commits";

  private BrokenStores() {}

  /// The contract, applied to an engine that a subclass defines by implementing `open`.
  abstract static class EngineUnderTest extends StoreContract implements Engine {
    @Override
    protected final Engine engine() {
      return this;
    }

    @Override
    public String name() {
      return "test";
    }
  }

  /// A correct engine, into which each subclass injects a defect.
  abstract static class Broken extends EngineUnderTest {
    @Override
    public WriterRegistryStore open(Path directory) {
      return broken(correct(directory), FileStore.fileIn(directory));
    }

    WriterRegistryStore correct(Path directory) {
      return FileStore.open(directory);
    }

    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return correct;
    }
  }

  /// Keeps its rows in memory, for the rules that need no files.
  abstract static class BrokenInMemory extends Broken {
    private final Map<Path, InMemoryStore> stores = new HashMap<>();

    @Override
    final WriterRegistryStore correct(Path directory) {
      return new GuardedStore(stores.computeIfAbsent(directory, missing -> new InMemoryStore()));
    }
  }

  @Breaks("the_name_is_lowercase_letters_and_digits")
  static final class HasAHyphenInItsName extends BrokenInMemory {
    @Override
    public String name() {
      return "append-log";
    }
  }

  @Breaks("get_returns_the_latest_row_until_it_is_deleted")
  static final class KeepsRemovedRows extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void commit(Map<Bytes, Optional<Bytes>> changes) {
          Map<Bytes, Optional<Bytes>> kept = new HashMap<>(changes);
          kept.values().removeIf(Optional::isEmpty);
          super.commit(kept);
        }
      };
    }
  }

  @Breaks("an_empty_row_is_not_a_missing_row")
  static final class HidesEmptyRows extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public Optional<Bytes> get(Bytes key) {
          return super.get(key).filter(row -> !row.isEmpty());
        }
      };
    }
  }

  @Breaks("a_scan_visits_keys_in_unsigned_lexicographic_order")
  static final class SortsSignedBytes extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
          Map<Bytes, Bytes> rows =
              new TreeMap<>(Comparator.comparing(Bytes::toArray, Arrays::compare));
          super.scan(from, (key, row) -> rows.put(key, row) == null);
          rows.entrySet().stream()
              .takeWhile(row -> visitor.test(row.getKey(), row.getValue()))
              .forEach(row -> {});
        }
      };
    }
  }

  @Breaks("a_scan_stops_when_its_visitor_returns_false")
  static final class VisitsAllRows extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
          super.scan(from, (key, row) -> visitor.test(key, row) || !row.isEmpty());
        }
      };
    }
  }

  @Breaks("a_scan_sees_a_consistent_snapshot")
  static final class ScansWithoutIsolation extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
          super.scan(from, (key, row) -> visitor.test(key, get(key).orElse(row)));
        }
      };
    }
  }

  @Breaks("commits_survive_a_clean_restart")
  static final class ForgetsUnsyncedCommits extends Broken {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      correct.sync();
      return new ForwardingStore(correct) {
        private byte[] synced = read(file);

        @Override
        public void sync() {
          super.sync();
          synced = read(file);
        }

        @Override
        public void close() {
          super.close();
          write(file, synced);
        }
      };
    }
  }

  @Breaks("a_closed_store_rejects_further_use")
  static final class ReadsAfterClose extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        private volatile boolean closed;

        @Override
        public Optional<Bytes> get(Bytes key) {
          return closed ? Optional.empty() : super.get(key);
        }

        @Override
        public void close() {
          closed = true;
          super.close();
        }
      };
    }
  }

  @Breaks("an_interrupted_thread_can_use_a_store")
  static final class FailsWhenInterrupted extends BrokenInMemory {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public Optional<Bytes> get(Bytes key) {
          if (Thread.currentThread().isInterrupted()) {
            throw new Fault(StoreError.STORE_UNAVAILABLE, "The thread was interrupted.");
          }
          return super.get(key);
        }
      };
    }
  }

  @Breaks("overwritten_rows_do_not_fill_the_disk")
  static final class KeepsOldRows extends Broken {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void commit(Map<Bytes, Optional<Bytes>> changes) {
          super.commit(changes);
          for (Optional<Bytes> row : changes.values()) {
            write(
                file.resolveSibling("old"),
                row.orElse(Bytes.EMPTY).toArray(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
          }
        }
      };
    }
  }

  @Breaks("a_small_commit_needs_little_memory")
  static final class KeepsUndoLogInMemory extends Broken {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        private final List<byte[]> undoLog = new ArrayList<>();

        @Override
        public void commit(Map<Bytes, Optional<Bytes>> changes) {
          changes.keySet().forEach(key -> get(key).map(Bytes::toArray).ifPresent(undoLog::add));
          super.commit(changes);
          undoLog.clear();
        }
      };
    }
  }

  @Breaks("only_one_process_can_open_a_store")
  static final class IgnoresLocks extends Broken {
    @Override
    public WriterRegistryStore open(Path directory) {
      try {
        return super.open(directory);
      } catch (Fault locked) {
        return emptyStoreIf(StoreError.STORE_LOCKED, locked);
      }
    }
  }

  @Breaks("a_killed_process_loses_only_its_last_commits")
  static final class SyncsNothing extends Broken {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        // Syncs nothing, but still fails once the store is closed.
        @Override
        public void sync() {
          scan(Bytes.EMPTY, (key, row) -> false);
        }
      };
    }
  }

  @Breaks(POWER_LOSS_RULE)
  static final class NeverCallsFsync extends EngineUnderTest {
    @Override
    public WriterRegistryStore open(Path directory) {
      return FileStore.open(
          directory, BrokenStores::replaceWithoutFsync, BrokenStores::replaceWithoutFsync);
    }
  }

  @Breaks(POWER_LOSS_RULE)
  static final class ClosesWithoutFsync extends EngineUnderTest {
    @Override
    public WriterRegistryStore open(Path directory) {
      return FileStore.open(directory, DurableFile::replace, BrokenStores::replaceWithoutFsync);
    }
  }

  @Breaks("corruption_is_reported_or_harmless")
  static final class IgnoresCorruption extends Broken {
    @Override
    public WriterRegistryStore open(Path directory) {
      try {
        return super.open(directory);
      } catch (Fault corrupted) {
        return emptyStoreIf(StoreError.STORE_CORRUPTED, corrupted);
      }
    }
  }

  @Breaks("corruption_is_reported_or_harmless")
  static final class ReportsCorruptionOnce extends Broken {
    private boolean reported;

    @Override
    public WriterRegistryStore open(Path directory) {
      try {
        return super.open(directory);
      } catch (Fault corrupted) {
        if (reported) {
          return emptyStoreIf(StoreError.STORE_CORRUPTED, corrupted);
        }
        reported = true;
        throw corrupted;
      }
    }
  }

  @Breaks("an_io_error_in_open_is_not_corruption")
  static final class TakesAnIoErrorForCorruption extends Broken {
    @Override
    public WriterRegistryStore open(Path directory) {
      try {
        return super.open(directory);
      } catch (Fault fault) {
        throw new Fault(StoreError.STORE_CORRUPTED, fault.detail(), fault);
      }
    }
  }

  @Breaks("a_scrub_finds_corruption_behind_the_cache")
  static final class VerifiesNothing extends Broken {
    @Override
    WriterRegistryStore broken(WriterRegistryStore correct, Path file) {
      return new ForwardingStore(correct) {
        @Override
        public void verifyFiles(IntConsumer pace) {}
      };
    }
  }

  private static WriterRegistryStore emptyStoreIf(Sentinel ignored, Fault fault) {
    if (fault.sentinel().equals(ignored)) {
      return new InMemoryStore();
    }
    throw fault;
  }

  private static void replaceWithoutFsync(Path file, Bytes content) throws IOException {
    Path temp = Files.write(file.resolveSibling("temp"), content.toArray());
    Files.move(temp, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static byte[] read(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(Path file, byte[] content, StandardOpenOption... options) {
    try {
      Files.write(file, content, options);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
