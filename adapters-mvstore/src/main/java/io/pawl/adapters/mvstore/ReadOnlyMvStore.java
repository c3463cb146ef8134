// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

/// A closed store that is opened for inspection.
///
/// A member opens only a file whose checksum matches. This class also opens a damaged one, which
/// MVStore does not expect: it trusts every length and every pointer. So each operation has a limit
/// on its reads, and any way in which it fails counts as corruption.
final class ReadOnlyMvStore implements WriterRegistryStore.ReadOnly {
  /// A lookup reads one page on each level of the tree, and so does a step of a scan. No intact
  /// tree is nearly this deep.
  private static final long MAX_READS_PER_ROW = 256;

  /// To find the last complete version, MVStore may read each block of 4 KiB a few times. Opening
  /// may therefore take one read for this many bytes of the file.
  private static final long BYTES_PER_READ_TO_OPEN = 1024;

  private final Path file;
  private final ShutdownMarker marker;
  private final MVStore store;
  private final MVMap<byte[], byte[]> rows;

  ReadOnlyMvStore(Path file, ShutdownMarker marker) {
    this.file = file;
    this.marker = marker;
    long maxReads = MAX_READS_PER_ROW + file.toFile().length() / BYTES_PER_READ_TO_OPEN;
    // Disable the cache. MVStore could follow a cycle of cached pages without reaching the limit.
    MVStore.Builder builder =
        new MVStore.Builder()
            .fileName(ReadOnlyFilePath.of(file.toString()))
            .readOnly()
            .cacheSize(0)
            .autoCommitDisabled();
    this.store = guarded(file, maxReads, builder::open);
    try {
      this.rows = guarded(file, maxReads, () -> MvStore.openRows(store));
    } catch (RuntimeException e) {
      store.closeImmediately();
      throw e;
    }
  }

  /// Runs an operation with a limit on its reads, and reports an unexpected failure as corruption.
  /// That includes [OutOfMemoryError], because a corrupt length can make MVStore ask for one huge
  /// array.
  private static <T> T guarded(Path file, long maxReads, Supplier<T> operation) {
    try {
      return ReadOnlyFilePath.limitReads(maxReads, operation);
    } catch (MVStoreException e) {
      throw MvFaults.fault("read " + file, e);
    } catch (RuntimeException | AssertionError | OutOfMemoryError e) {
      throw StoreError.STORE_CORRUPTED.fault(e, "MVStore could not read %s: %s.", file, e);
    }
  }

  private <T> T guarded(Supplier<T> operation) {
    return guarded(file, MAX_READS_PER_ROW, operation);
  }

  @Override
  public void verify() {
    try {
      MvFaults.requireCleanShutdown(marker, file);
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot read %s: %s.", file, e);
    }
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return guarded(() -> Optional.ofNullable(rows.get(key.toArray())).map(Bytes::wrap));
  }

  /// Requires ascending keys, because a scan that could revisit a page might never end.
  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    Cursor<byte[], byte[]> cursor = guarded(() -> rows.cursor(from.toArray()));
    Bytes previousKey = Bytes.EMPTY;
    boolean wantsMore = true;
    while (wantsMore && guarded(cursor::hasNext)) {
      Bytes key = Bytes.wrap(cursor.next());
      if (key.compareTo(previousKey) <= 0 || key.compareTo(from) < 0) {
        throw StoreError.STORE_CORRUPTED.fault("The keys in %s are out of order.", file);
      }
      previousKey = key;
      wantsMore = visitor.test(key, Bytes.wrap(cursor.getValue()));
    }
  }

  @Override
  public void close() {
    store.closeImmediately();
  }
}
