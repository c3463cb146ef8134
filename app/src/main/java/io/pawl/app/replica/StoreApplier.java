// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import io.pawl.domain.Command;
import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.Retries;
import io.pawl.domain.Tables;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Applier;
import io.pawl.ports.WriterRegistryStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;

/**
 * Applies log entries to the store of this member. This is the only place where requests are
 * decided and the store is changed.
 */
public final class StoreApplier implements Applier {
  /** Rows of a snapshot are stored in commits of this size. */
  private static final int COMMIT_BYTES = 4 << 20;

  /** How many digests are kept. Under full load, this is some seconds. */
  private static final int DIGESTS = 1 << 14;

  private final ClusterId cluster;
  private final WriterRegistryStore store;
  private final long spared;
  private final Set<Runnable> watchers = ConcurrentHashMap.newKeySet();

  /** The last digests. Each replaces the one of {@link #DIGESTS} entries before. */
  private final AtomicReferenceArray<Digest> digests = new AtomicReferenceArray<>(DIGESTS);

  private record Digest(long index, long value) {}

  public StoreApplier(ClusterId cluster, WriterRegistryStore store) {
    this(cluster, store, 0);
  }

  /**
   * @param spared how many bytes of the disk a snapshot leaves free, because the log needs them
   */
  public StoreApplier(ClusterId cluster, WriterRegistryStore store, long spared) {
    this.cluster = cluster;
    this.store = store;
    this.spared = spared;
    remember(new Tables(store));
  }

  /** Calls the watcher after each entry, on the thread that applies them. It must not block. */
  public void watch(Runnable watcher) {
    watchers.add(watcher);
  }

  public void forget(Runnable watcher) {
    watchers.remove(watcher);
  }

  private void tellWatchers() {
    for (Runnable watcher : watchers) {
      try {
        watcher.run();
      } catch (RejectedExecutionException stopped) {
        // The node stops, and the server has closed this stream. The member must not halt.
      }
    }
  }

  private void remember(Tables tables) {
    long index = tables.applied().index();
    digests.set((int) (index % DIGESTS), new Digest(index, tables.digest()));
  }

  /** The digest of all changes up to an entry; empty if this member does not know it. */
  public OptionalLong digestAt(long index) {
    Digest found = digests.get((int) (index % DIGESTS));
    return found != null && found.index() == index
        ? OptionalLong.of(found.value())
        : OptionalLong.empty();
  }

  @Override
  public LogPosition applied() {
    return new Tables(store).applied();
  }

  @Override
  public List<Result> apply(LogPosition at, List<Proposal> requests) {
    Tables tables = new Tables(store);
    if (!at.isAfter(tables.applied())) {
      return List.of();
    }
    List<Result> results = new ArrayList<>();
    for (Proposal request : requests) {
      results.add(Retries.decide(tables, request));
    }
    tables.putApplied(at);
    store.commit(tables.changes());
    remember(tables);
    tellWatchers();
    return results;
  }

  @Override
  public LogPosition writeSnapshot(Path file) {
    LogPosition at = SnapshotFile.write(file, cluster, store, spared);
    store.sync();
    return at;
  }

  @Override
  public void readSnapshot(Path file) {
    ClusterId found = SnapshotFile.read(file, (key, row) -> {});
    if (!found.equals(cluster)) {
      throw new Fault(
          Sentinel.SNAPSHOT_FOREIGN,
          "%s is of cluster %s, not %s.".formatted(file, found, cluster));
    }
    install(file);
    tellWatchers();
  }

  /**
   * Makes the state of a backup the first one of this cluster.
   *
   * @param keys makes the first keys, which have other ids than those in the backup
   */
  public void found(Path backup, Supplier<Command.Bootstrap> keys) {
    ClusterId before = SnapshotFile.read(backup, (key, row) -> {});
    install(backup);
    Tables tables = new Tables(store);
    tables.found(keys.get(), before);
    store.commit(tables.changes());
    store.sync();
  }

  /**
   * Removes the position first, because it has the first of all keys, and writes it last. A store
   * without a position counts as empty.
   */
  private void install(Path file) {
    Install install = new Install();
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          install.put(key, Optional.empty());
          return true;
        });
    install.commit();
    Map<Bytes, Optional<Bytes>> last = new HashMap<>();
    SnapshotFile.read(
        file,
        (key, row) -> {
          if (key.equals(Tables.APPLIED)) {
            last.put(key, Optional.of(row));
          } else {
            install.put(key, Optional.of(row));
          }
        });
    install.commit();
    store.commit(last);
    store.sync();
    remember(new Tables(store));
  }

  /** Collects rows, and commits them when they are many. */
  private final class Install {
    private final Map<Bytes, Optional<Bytes>> rows = new HashMap<>();
    private int bytes;

    void put(Bytes key, Optional<Bytes> row) {
      rows.put(key, row);
      bytes += key.length() + row.map(Bytes::length).orElse(0) + 100;
      if (bytes >= COMMIT_BYTES) {
        commit();
      }
    }

    void commit() {
      store.commit(rows);
      rows.clear();
      bytes = 0;
    }
  }
}
