// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.RootReference;
import org.h2.mvstore.type.ByteArrayDataType;

/**
 * A pure-Java store that keeps its rows in one MVStore map, in a single file.
 *
 * <p>MVStore does not detect corrupted data, and a crash may lose more than the most recent
 * commits. A file is therefore reopened only if it was closed cleanly and its checksum still
 * matches. Otherwise, the member rebuilds the store from its snapshot and log.
 */
final class MvStore implements WriterRegistryStore {
  /** Commits are buffered in memory up to this size, and then written together. */
  private static final int MAX_BUFFERED_BYTES = 4 << 20;

  /** While less of the file than this is live data, each write also compacts part of it. */
  private static final int TARGET_FILL_PERCENT = 50;

  private static final int MAX_COMPACTION_BYTES = 1 << 20;

  private final MVStore store;
  private final ShutdownMarker marker;
  private final ResourceStack resources;
  private final MVMap<byte[], byte[]> rows;

  /** The immutable root of the map as of the last commit. This is what readers see. */
  private volatile RootReference<byte[], byte[]> committed;

  /** True during a commit, and after one has failed midway. */
  private boolean inCommit;

  /** Takes ownership of {@code resources}, which must include the store. */
  MvStore(MVStore store, ShutdownMarker marker, ResourceStack resources) {
    this.store = store;
    this.marker = marker;
    this.resources = resources;
    this.rows =
        store.openMap(
            "rows",
            new MVMap.Builder<byte[], byte[]>()
                .keyType(ByteArrayDataType.INSTANCE)
                .valueType(ByteArrayDataType.INSTANCE));
    this.committed = rows.flushAndGetRoot();
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return read(root -> Optional.ofNullable(rows.get(root.root, key.toArray())).map(Bytes::wrap));
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    read(
        root -> {
          Cursor<byte[], byte[]> in = rows.cursor(root, from.toArray(), null, false);
          boolean more = true;
          while (more && in.hasNext()) {
            more = visitor.test(Bytes.wrap(in.next()), Bytes.wrap(in.getValue()));
          }
          return root;
        });
  }

  /** Pins the current version, so that MVStore does not reuse its pages during the read. */
  private <R> R read(Function<RootReference<byte[], byte[]>, R> reader) {
    MVStore.TxCounter version = store.registerVersionUsage();
    try {
      return reader.apply(committed);
    } catch (MVStoreException e) {
      throw fault("read", e);
    } finally {
      store.deregisterVersionUsage(version);
    }
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    inCommit = true;
    try {
      changes.forEach(
          (key, row) ->
              row.ifPresentOrElse(
                  present -> rows.put(key.toArray(), present.toArray()),
                  () -> rows.remove(key.toArray())));
      committed = rows.flushAndGetRoot();
      if (store.getUnsavedMemory() > MAX_BUFFERED_BYTES) {
        store.commit();
        // Compaction would fail on an interrupted thread, and can wait for the next write.
        if (!Thread.currentThread().isInterrupted()) {
          store.compact(TARGET_FILL_PERCENT, MAX_COMPACTION_BYTES);
          committed = rows.flushAndGetRoot();
        }
      }
    } catch (MVStoreException e) {
      throw fault("write", e);
    }
    inCommit = false;
  }

  /** Does nothing, because the file is discarded after a crash anyway. */
  @Override
  public void sync() {}

  @Override
  public void close() {
    try (resources) {
      if (!inCommit) {
        store.close();
        marker.markClosed();
      }
    } catch (MVStoreException e) {
      throw fault("close", e);
    } catch (IOException e) {
      throw new Fault(Sentinel.STORE_UNAVAILABLE, "Cannot record MVStore's clean shutdown.", e);
    }
  }

  /** Translates an exception. {@code action} completes the sentence "MVStore could not ...". */
  static Fault fault(String action, MVStoreException e) {
    Sentinel sentinel =
        switch (e.getErrorCode()) {
          // MVStore closes itself after a failure.
          case DataUtils.ERROR_READING_FAILED,
              DataUtils.ERROR_WRITING_FAILED,
              DataUtils.ERROR_CLOSED ->
              Sentinel.STORE_UNAVAILABLE;
          case DataUtils.ERROR_UNSUPPORTED_FORMAT -> Sentinel.STORE_UNSUPPORTED;
          default -> Sentinel.STORE_CORRUPTED;
        };
    return new Fault(sentinel, "MVStore could not " + action + ": " + e.getMessage(), e);
  }
}
