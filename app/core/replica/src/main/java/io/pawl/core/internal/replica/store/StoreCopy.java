// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.Iterables;
import com.google.common.collect.Multimap;
import com.google.common.collect.MultimapBuilder;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;

/**
 * A copy of a store that is in use. The rows are copied in small batches, and every commit goes to
 * both stores, so the copy is complete and current once the last batch is done.
 *
 * <p>The rows are written in roughly the order in which the copy's engine keeps them, because a
 * B-tree would otherwise rewrite a page for each row.
 */
final class StoreCopy {
  /** A batch delays commits, so it should take only a few milliseconds. */
  private static final int BATCH_ROWS = 128;

  private static final int BATCH_BYTES = 256 << 10;

  /** Sorting delays no commit, but a node that is stopping waits for the current batch. */
  private static final int SORT_BATCH_KEYS = 4096;

  private final EncryptedStore source;
  private final EncryptedStore target;
  private final Lock commits;

  private volatile Optional<RuntimeException> failure = Optional.empty();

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

  /**
   * Copies the key ring, before any commit is mirrored. A change of the ring makes the copy
   * outdated only once the copy has a ring, so an earlier row could otherwise escape an erasure.
   */
  void copyKeyRing() {
    copy(List.of(KeyRingCodec.KEY), () -> {});
  }

  /**
   * Copies all rows. Commits must already be mirrored.
   *
   * @param betweenBatches runs while commits can proceed, and may throw to end the copy
   */
  void copyAll(Runnable betweenBatches) {
    List<Bytes> readable = readableKeysAfter(RowCipher.READABLE_KEYS_START);
    while (!readable.isEmpty()) {
      copy(readable, betweenBatches);
      readable = readableKeysAfter(readable.get(readable.size() - 1));
    }
    for (List<Bytes> keys : Iterables.partition(sortSecretKeys(betweenBatches), BATCH_ROWS)) {
      copy(keys, betweenBatches);
    }
  }

  private List<Bytes> readableKeysAfter(Bytes last) {
    List<Bytes> keys = new ArrayList<>();
    source.scanReadable(
        last,
        (key, row) -> {
          keys.add(key);
          return keys.size() < BATCH_ROWS;
        });
    return keys;
  }

  /**
   * Sorts the secret keys by their bucket in the copy. This takes only a reference for each key,
   * whereas an exact order would need all of their ciphertexts in memory.
   */
  private Iterable<Bytes> sortSecretKeys(Runnable betweenBatches) {
    Multimap<Integer, Bytes> buckets = MultimapBuilder.treeKeys().arrayListValues().build();
    for (List<Bytes> keys : Iterables.partition(source.secretKeys(), SORT_BATCH_KEYS)) {
      keys.forEach(key -> buckets.put(target.bucketOf(key), key));
      betweenBatches.run();
    }
    return buckets.values();
  }

  private void copy(List<Bytes> keys, Runnable betweenBatches) {
    int copied = 0;
    while (copied < keys.size()) {
      copied += copyBatch(keys.subList(copied, keys.size()));
      betweenBatches.run();
    }
  }

  /** Copies as many of these rows as fit in a batch, and returns their number. */
  private int copyBatch(List<Bytes> keys) {
    commits.lock();
    try {
      requireNoFailure();
      // Unlike a scan, a lookup detects a row that was rolled back on disk, which the new store's
      // digest would otherwise vouch for.
      Map<Bytes, Optional<Bytes>> rows = source.getBatch(keys, BATCH_BYTES);
      target.commit(rows);
      return rows.size();
    } finally {
      commits.unlock();
    }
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
