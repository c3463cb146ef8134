// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import static java.util.Objects.requireNonNullElse;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ShutdownMarker;
import java.io.EOFException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.SingleFileStore;

/// A pure-Java store that keeps its rows in one MVStore map, in a single file.
///
/// MVStore does not detect corrupted data, and a crash may lose more than the most recent commits.
/// A file is therefore reopened only if it was closed cleanly and its checksum still matches.
/// Otherwise, the member rebuilds the store from its snapshot and log. While the file is open, a
/// [ChecksummedFile] verifies every read. Reading does not change the file, so its [ShutdownMarker]
/// stays until the first commit.
///
/// Changing a row copies its page, which may hold a large neighbor, so a small commit can produce
/// more modified pages than fit in memory. Modified pages are therefore written even in the middle
/// of a commit. The commit is still atomic. Readers see only the [MvSnapshot] of a complete commit,
/// and a file that ends with a partial commit is never marked as closed cleanly.
final class MvStore implements WriterRegistryStore {
  /// Modified pages are buffered in memory up to this size, and then written together.
  private static final int MAX_BUFFERED_BYTES = 4 << 20;

  /// While less of the file than this is live data, a commit that writes to the file also compacts
  /// part of it.
  private static final int TARGET_FILL_PERCENT = 50;

  private static final int MAX_COMPACTION_BYTES = 1 << 20;
  private static final int VERIFIED_BYTES_PER_READ = 1 << 16;

  private final MVStore store;
  private final DirectoryLock lock;
  private final ShutdownMarker marker;
  private final ResourceStack resources;
  private final MVMap<byte[], byte[]> rows;

  /// The state after the last complete commit, which is all that readers see.
  private volatile MvSnapshot committed;

  /// True during a commit, and after one has failed midway.
  private boolean inCommit;

  private boolean isMarkedOpen;

  /// Whether any operation has detected corruption.
  private volatile boolean corrupted;

  /// Takes ownership of `resources`, which must include the store.
  MvStore(MVStore store, DirectoryLock lock, ShutdownMarker marker, ResourceStack resources) {
    this.store = store;
    this.lock = lock;
    this.marker = marker;
    this.resources = resources;
    this.rows = openRows(store);
    this.committed = new MvSnapshot(store, rows);
  }

  static MVMap<byte[], byte[]> openRows(MVStore store) {
    return store.openMap(
        "rows",
        new MVMap.Builder<byte[], byte[]>()
            .keyType(ExactBytesType.INSTANCE)
            .valueType(ExactBytesType.INSTANCE));
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    MvSnapshot snapshot = retainCommitted();
    try {
      return snapshot.get(key);
    } catch (MVStoreException e) {
      throw failure("read", e);
    } finally {
      snapshot.release();
    }
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    MvSnapshot snapshot = retainCommitted();
    try {
      snapshot.scan(from, visitor);
    } catch (MVStoreException e) {
      throw failure("read", e);
    } finally {
      snapshot.release();
    }
  }

  /// Retries if a commit replaces the snapshot and releases it in the meantime.
  private MvSnapshot retainCommitted() {
    MvSnapshot snapshot = committed;
    while (!snapshot.tryRetain()) {
      snapshot = committed;
    }
    return snapshot;
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    markOpen();
    inCommit = true;
    try {
      long versionBefore = store.getCurrentVersion();
      // In key order, a page that has been written is rarely modified again.
      new TreeMap<>(changes).forEach(this::change);
      boolean hasWrittenToFile = store.getCurrentVersion() != versionBefore;
      // Compaction would fail on an interrupted thread, and can wait for the next write.
      if (hasWrittenToFile && !Thread.currentThread().isInterrupted()) {
        store.compact(TARGET_FILL_PERCENT, MAX_COMPACTION_BYTES);
      }
      MvSnapshot previous = committed;
      committed = new MvSnapshot(store, rows);
      previous.release();
    } catch (MVStoreException e) {
      throw failure("write", e);
    }
    inCommit = false;
  }

  /// Deletes the shutdown marker once, so that the next open rejects the file unless it is closed
  /// cleanly.
  private void markOpen() {
    if (!isMarkedOpen) {
      try {
        if (!lock.isInPlace()) {
          throw StoreError.DIRECTORY_REPLACED.fault("%s has been replaced.", marker.directory());
        }
        marker.markOpen();
      } catch (IOException e) {
        throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot record that MVStore is in use.");
      }
      isMarkedOpen = true;
    }
  }

  private void change(Bytes key, Optional<Bytes> row) {
    row.ifPresentOrElse(
        present -> rows.put(key.toArray(), present.toArray()), () -> rows.remove(key.toArray()));
    if (store.getUnsavedMemory() > MAX_BUFFERED_BYTES) {
      store.commit(); // Only writes the modified pages. Readers do not see them yet.
    }
  }

  /// Does nothing, because the file is discarded after a crash anyway.
  @Override
  public void sync() {}

  /// Rereads the whole file, bypassing MVStore's cache, so that [ChecksummedFile] verifies every
  /// block.
  @Override
  public void verifyFiles(IntConsumer pace) {
    SingleFileStore file = (SingleFileStore) store.getFileStore();
    for (long offset = 0; offset < file.size(); offset += VERIFIED_BYTES_PER_READ) {
      int length = Math.clamp(file.size() - offset, 0, VERIFIED_BYTES_PER_READ);
      try {
        file.readFully(/* chunk= */ null, offset, length);
      } catch (MVStoreException e) {
        // A commit may have shortened the file.
        if (!(e.getCause() instanceof EOFException)) {
          throw failure("read", e);
        }
      }
      pace.accept(length);
    }
  }

  @Override
  public void close() {
    try (resources) {
      if (!lock.isInPlace()) {
        return; // The marker would be written to another directory.
      }
      if (corrupted) {
        markOpen(); // Without a commit, the marker of the last shutdown would still be there.
      } else if (!inCommit) {
        committed.release();
        store.close();
        marker.markClosed();
      }
    } catch (MVStoreException e) {
      throw failure("close", e);
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot record MVStore's clean shutdown.");
    }
  }

  /// Translates an exception, and remembers corruption for [#close].
  private Fault failure(String action, MVStoreException e) {
    // After a fatal failure, MVStore closes itself. Report that failure, and not its consequences.
    Fault failure = MvFaults.fault(action, requireNonNullElse(store.getPanicException(), e));
    if (failure.sentinel() == StoreError.STORE_CORRUPTED) {
      corrupted = true;
    }
    return failure;
  }
}
