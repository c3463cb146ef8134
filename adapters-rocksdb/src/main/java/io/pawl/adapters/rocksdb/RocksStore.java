// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import com.google.common.primitives.Ints;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;
import org.rocksdb.WriteBatch;

/// A store backed by RocksDB, suitable for data sets that do not fit in memory.
///
/// RocksDB flushes memtables oldest first and never splits a write batch between them. Even with
/// its write-ahead log disabled, a crash therefore loses only the most recent commits.
///
/// Any corruption that an operation finds is recorded in the [ShutdownMarker], so that a restart
/// cannot hide it.
final class RocksStore implements WriterRegistryStore {
  private final RocksDB db;
  private final RocksOptions options;
  private final DirectoryLock lock;
  private final ShutdownMarker marker;
  private final ResourceStack resources;

  /// Whether any operation has detected corruption.
  private volatile boolean corrupted;

  /// Takes ownership of `resources`, which must include the database and its options.
  RocksStore(
      RocksDB db,
      RocksOptions options,
      DirectoryLock lock,
      ShutdownMarker marker,
      ResourceStack resources) {
    this.db = db;
    this.options = options;
    this.lock = lock;
    this.marker = marker;
    this.resources = resources;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    try {
      return Optional.ofNullable(db.get(key.toArray())).map(Bytes::wrap);
    } catch (RocksDBException e) {
      throw failure("read", e);
    }
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    try {
      scan(db, options, from, visitor);
    } catch (RocksDBException e) {
      throw failure("scan", e);
    }
  }

  /// The scan of both this class and [ReadOnlyRocksStore], which report failures differently.
  static void scan(RocksDB db, RocksOptions options, Bytes from, BiPredicate<Bytes, Bytes> visitor)
      throws RocksDBException {
    try (RocksIterator iterator = db.newIterator(options.scanOptions)) {
      iterator.seek(from.toArray());
      // Advance only if the visitor continues, because any number of tombstones may follow a row.
      while (iterator.isValid()
          && visitor.test(Bytes.wrap(iterator.key()), Bytes.wrap(iterator.value()))) {
        iterator.next();
      }
      iterator.status(); // Throws if an error has ended the iteration.
    }
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    try (WriteBatch batch = new WriteBatch()) {
      // In key order, each insertion into the memtable starts near the previous one.
      for (Map.Entry<Bytes, Optional<Bytes>> change : new TreeMap<>(changes).entrySet()) {
        byte[] key = change.getKey().toArray();
        if (change.getValue().isPresent()) {
          batch.put(key, change.getValue().get().toArray());
        } else {
          batch.delete(key);
        }
      }
      db.write(options.writeOptions, batch);
    } catch (RocksDBException e) {
      throw failure("write", e);
    }
  }

  @Override
  public void sync() {
    try (FlushOptions flushOptions = new FlushOptions().setWaitForFlush(true)) {
      db.flush(flushOptions);
    } catch (RocksDBException e) {
      throw failure("sync", e);
    }
  }

  /// Verifies the checksums in each table file (SST). Opening the file anew bypasses the block
  /// cache.
  @Override
  public void verifyFiles(IntConsumer pace) {
    for (LiveFileMetaData table : db.getLiveFilesMetaData()) {
      try (Options defaults = new Options();
          SstFileReader reader = new SstFileReader(defaults)) {
        reader.open(pathOf(table).toString());
        reader.verifyChecksum();
      } catch (RocksDBException e) {
        if (!isLive(table)) {
          // A compaction has replaced this file.
          continue;
        }
        throw Files.notExists(pathOf(table))
            ? recordIfCorrupted(
                new Fault(StoreError.STORE_CORRUPTED, pathOf(table) + " is missing.", e))
            : failure("verify " + pathOf(table), e);
      }
      pace.accept(Ints.saturatedCast(table.size()));
    }
  }

  private static Path pathOf(LiveFileMetaData table) {
    return Path.of(table.path(), table.fileName());
  }

  private boolean isLive(LiveFileMetaData table) {
    return db.getLiveFilesMetaData().stream()
        .anyMatch(it -> it.fileName().equals(table.fileName()));
  }

  @Override
  public void close() {
    try {
      if (isInPlace()) {
        closeCleanly();
      } else {
        abandon();
      }
    } catch (RocksDBException e) {
      throw failure("close", e);
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot record RocksDB's clean shutdown.");
    }
  }

  /// Whether the path is known to still lead to the directory that was locked.
  private boolean isInPlace() {
    try {
      return lock.isInPlace();
    } catch (IOException _) {
      return false;
    }
  }

  private void closeCleanly() throws RocksDBException, IOException {
    try (resources) {
      sync();
      db.closeE();
      if (!corrupted) {
        marker.markClosed();
      }
    }
  }

  /// Stops using a store whose directory was moved, deleted or replaced. Unflushed commits are
  /// lost, but the Raft log still has them.
  ///
  /// If another directory is now at the path, closing the database would rewrite that one's
  /// manifest and delete its files. The database then stays open and locked, but idle, until the
  /// process exits.
  private void abandon() throws RocksDBException {
    if (Files.notExists(marker.directory())) {
      resources.close();
      return;
    }
    db.disableFileDeletions();
    db.pauseBackgroundWork();
  }

  private Fault failure(String action, RocksDBException e) {
    return recordIfCorrupted(RocksFaults.fault(action, e));
  }

  /// Records corruption on disk, so that the next open reports it and the store is rebuilt.
  private Fault recordIfCorrupted(Fault failure) {
    if (failure.sentinel() == StoreError.STORE_CORRUPTED) {
      corrupted = true;
      try {
        if (isInPlace()) {
          marker.markCorrupted();
        }
      } catch (IOException markerFailure) {
        failure.addSuppressed(markerFailure);
      }
    }
    return failure;
  }
}
