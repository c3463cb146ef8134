// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static com.google.common.base.Verify.verify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Vector;
import org.jspecify.annotations.Nullable;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.Status;

/// YCSB's view of a [Store], for one thread. YCSB's workloads ignore the status of most operations,
/// so an operation that fails or misses its record throws instead, which ends the run.
final class Binding extends DB {
  private final Store store;
  private final boolean readsStale;
  private final int batchSize;
  private final Map<String, byte[]> batch = new HashMap<>();
  private long inserts;

  private interface Operation {
    void run() throws Exception;
  }

  /// @param batchSize how many inserts share a write. Call [#flush] after the last one
  Binding(Store store, boolean readsStale, int batchSize) {
    this.store = store;
    this.readsStale = readsStale;
    this.batchSize = batchSize;
  }

  @Override
  public Status read(
      String table, String key, @Nullable Set<String> fields, Map<String, ByteIterator> result) {
    return perform(() -> {
      Optional<byte[]> record = readsStale ? store.getStale(key) : store.get(key);
      verify(record.isPresent(), "The record %s is missing.", key);
      result.putAll(Records.decode(record.get()));
    });
  }

  @Override
  @SuppressWarnings({"JdkObsolete", "NonApiType"}) // YCSB chose these types.
  public Status scan(
      String table,
      String from,
      int limit,
      @Nullable Set<String> fields,
      Vector<HashMap<String, ByteIterator>> result) {
    return perform(() -> {
      List<byte[]> records = store.scan(from, limit);
      verify(!records.isEmpty(), "The record %s is missing.", from);
      records.forEach(record -> result.add(Records.decode(record)));
    });
  }

  @Override
  public Status update(String table, String key, Map<String, ByteIterator> fields) {
    return perform(() -> store.update(key, Records.encode(fields)));
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> fields) {
    batch.put(key, Records.encode(fields));
    if (batch.size() == batchSize) {
      flush();
    }
    return Status.OK;
  }

  void flush() {
    if (!batch.isEmpty()) {
      perform(() -> store.put(batch));
      inserts += batch.size();
      batch.clear();
    }
  }

  long inserts() {
    return inserts;
  }

  @Override
  public Status delete(String table, String key) {
    throw new UnsupportedOperationException("No core workload of YCSB deletes records.");
  }

  private static Status perform(Operation operation) {
    try {
      operation.run();
      return Status.OK;
    } catch (Exception e) {
      throw new IllegalStateException("An operation has failed.", e);
    }
  }
}
