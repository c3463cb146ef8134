// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// A closed store that is opened for inspection. In its read-only mode, RocksDB takes no lock,
/// starts no info log, and neither flushes nor compacts.
final class ReadOnlyRocksStore implements WriterRegistryStore.ReadOnly {
  /// With a limit, RocksDB opens each SST only when it needs it.
  private static final int MAX_OPEN_FILES = 256;

  private final RocksDB db;
  private final RocksOptions options;
  private final ShutdownMarker marker;

  private ReadOnlyRocksStore(RocksDB db, RocksOptions options, ShutdownMarker marker) {
    this.db = db;
    this.options = options;
    this.marker = marker;
  }

  /// Opens the store even if an SST is damaged, so that the rows in the others can be read.
  static ReadOnlyRocksStore open(ShutdownMarker marker) {
    Path directory = marker.directory();
    RocksOptions options = new RocksOptions();
    options
        .database
        .setCreateIfMissing(false)
        .setParanoidChecks(false)
        .setMaxOpenFiles(MAX_OPEN_FILES);
    try {
      RocksDB db = RocksDB.openReadOnly(options.database, directory.toString());
      return new ReadOnlyRocksStore(db, options, marker);
    } catch (RocksDBException e) {
      options.close();
      throw RocksFaults.fault("open " + directory, e);
    }
  }

  @Override
  public void verify() {
    try {
      RocksFaults.requireUnchanged(marker);
      db.verifyChecksum();
    } catch (RocksDBException e) {
      throw RocksFaults.fault("verify " + marker.directory(), e);
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot read %s: %s.", marker.directory(), e);
    }
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    try {
      return Optional.ofNullable(db.get(key.toArray())).map(Bytes::wrap);
    } catch (RocksDBException e) {
      throw RocksFaults.fault("read", e);
    }
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    try {
      RocksStore.scan(db, options, from, visitor);
    } catch (RocksDBException e) {
      throw RocksFaults.fault("scan", e);
    }
  }

  @Override
  public void close() {
    db.close();
    options.close();
  }
}
