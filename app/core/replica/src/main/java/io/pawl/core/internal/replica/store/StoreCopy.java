// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.Maps;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;

/**
 * A copy of a store that is in use. The rows are copied in small batches, and every commit goes to
 * both stores, so the copy is complete and current once the last batch is done.
 */
final class StoreCopy {
  /** A batch delays commits, so it should take only a few milliseconds. */
  private static final int BATCH_ROWS = 128;

  private static final int BATCH_BYTES = 256 << 10;

  private final EncryptedStore source;
  private final EncryptedStore target;
  private final Lock commits;

  private volatile Optional<RuntimeException> failure = Optional.empty();

  /** Where the next batch starts. Confined to the thread that copies. */
  private Bytes next = Bytes.EMPTY;

  /**
   * @param commits held from before each commit to the source until it has been {@linkplain #mirror
   *     mirrored}
   */
  StoreCopy(EncryptedStore source, EncryptedStore target, Lock commits) {
    this.source = source;
    this.target = target;
    this.commits = commits;
  }

  /** Repeats a commit to the source. A failure spoils the copy, but must not stop the member. */
  void mirror(Map<Bytes, Optional<Bytes>> changes) {
    try {
      if (failure.isEmpty()) {
        target.commit(changes);
      }
    } catch (RuntimeException e) {
      failure = Optional.of(e);
    }
  }

  /** Copies the next rows, and returns whether there were any. */
  boolean copyBatch() {
    List<Bytes> keys = nextKeys();
    commits.lock();
    try {
      requireNoFailure();
      // Look each row up again. It may have changed since the scan, and only a lookup detects a
      // row that was rolled back on disk, which the new store's digest would otherwise vouch for.
      target.commit(Maps.toMap(keys, source::get));
    } finally {
      commits.unlock();
    }
    return !keys.isEmpty();
  }

  private List<Bytes> nextKeys() {
    List<Bytes> keys = new ArrayList<>();
    AtomicLong bytes = new AtomicLong();
    source.scan(
        next,
        (key, row) -> {
          keys.add(key);
          next = Rows.successor(key);
          return bytes.addAndGet(row.length()) < BATCH_BYTES && keys.size() < BATCH_ROWS;
        });
    return keys;
  }

  /**
   * Checks that the copy has every row. No commit may be in progress.
   *
   * @throws Fault {@code STORE_CORRUPTED} if the source's files have lost a row
   */
  void requireComplete() {
    requireNoFailure();
    if (source.dataRows() != target.dataRows() || source.overheadRows() != target.overheadRows()) {
      throw StoreError.STORE_CORRUPTED.fault("Rows of the store are missing from its files.");
    }
  }

  private void requireNoFailure() {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }
}
