// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.file.ClosedFiles;
import io.pawl.ports.file.ResourceStack;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * A store backed by RocksDB, suitable for data sets that do not fit in memory.
 *
 * <p>RocksDB flushes memtables oldest first and never splits a write batch between them. Even with
 * its write-ahead log disabled, a crash therefore loses only the most recent commits.
 */
final class RocksStore implements WriterRegistryStore {
  private final RocksDB rows;
  private final RocksOptions options;
  private final ClosedFiles manifest;
  private final ResourceStack opened;

  /** Whether any operation has detected corruption. */
  private volatile boolean damaged;

  /** Takes ownership of {@code resources}, which must include the database and its options. */
  RocksStore(RocksDB rows, RocksOptions options, ClosedFiles manifest, ResourceStack opened) {
    this.rows = rows;
    this.options = options;
    this.manifest = manifest;
    this.opened = opened;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    try {
      return Optional.ofNullable(rows.get(key.toArray())).map(Bytes::owning);
    } catch (RocksDBException e) {
      throw failure("read", e);
    }
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    try (RocksIterator iterator = rows.newIterator(options.scanning())) {
      iterator.seek(from.toArray());
      boolean more = true;
      while (more && iterator.isValid()) {
        more = visitor.test(Bytes.owning(iterator.key()), Bytes.owning(iterator.value()));
        iterator.next();
      }
      iterator.status();
    } catch (RocksDBException e) {
      throw failure("scan", e);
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
      rows.write(options.withoutJournal(), batch);
    } catch (RocksDBException e) {
      throw failure("write", e);
    }
  }

  @Override
  public void sync() {
    try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
      rows.flush(waiting);
    } catch (RocksDBException e) {
      throw failure("sync", e);
    }
  }

  @Override
  public void close() {
    try (opened) {
      sync();
      rows.closeE();
      if (!damaged) {
        manifest.closed();
      }
    } catch (RocksDBException e) {
      throw failure("close", e);
    } catch (IOException e) {
      throw new Fault(Sentinel.STORE_UNAVAILABLE, "Cannot record RocksDB's clean shutdown.", e);
    }
  }

  /**
   * Translates an exception. Corruption is also recorded on disk, so that the next open reports it
   * and the member rebuilds the store.
   */
  private Fault failure(String doing, RocksDBException e) {
    Fault failure = RocksEngine.fault(doing, e);
    if (failure.sentinel() == Sentinel.STORE_CORRUPTED) {
      damaged = true;
      try {
        manifest.damaged();
      } catch (IOException unwritten) {
        failure.addSuppressed(unwritten);
      }
    }
    return failure;
  }
}
