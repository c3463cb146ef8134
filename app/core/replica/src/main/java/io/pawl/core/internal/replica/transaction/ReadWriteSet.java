// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Read;
import io.pawl.domain.commit.Write;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one run of a transaction's function has read and written, by stored key. It enforces the
 * {@link TransactionLimits}. If a method throws, the recorded reads and writes are unchanged. Not
 * thread-safe.
 */
public final class ReadWriteSet {
  private final Map<Bytes, Read> lookups = new TreeMap<>();
  private final List<Read> scans = new ArrayList<>();

  /** The plaintext to write for each key, or {@code Optional.empty()} to remove the row. */
  private final NavigableMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();

  /** The stored rows that {@link #readBytes} includes. */
  private final Set<Bytes> loaded = new HashSet<>();

  private final Reservation reservation;
  private int commitBytes;
  private int readBytes;

  /** Reserves the memory for a set of this size, or throws. */
  interface Reservation {
    void growTo(int commitBytes, int readBytes);
  }

  ReadWriteSet(Reservation reservation) {
    this.reservation = reservation;
  }

  void addLookup(Bytes key, Optional<Bytes> envelope) {
    if (!lookups.containsKey(key)) {
      envelope.ifPresent(it -> addLoaded(key, it.length()));
      grow(sizeOf(key, Bytes.EMPTY), 0);
      lookups.put(key, Read.Row.of(key, envelope));
    }
  }

  /**
   * Records a scan. Its rows count toward the limit even if they were read before, because the
   * members repeat every scan to check the commit.
   */
  void addScan(Bytes from, Readers.Chunk chunk) {
    long rowBytes =
        chunk.rows().entrySet().stream().mapToLong(it -> sizeOf(it.getKey(), it.getValue())).sum();
    grow(sizeOf(from, chunk.end()), rowBytes);
    loaded.addAll(chunk.rows().keySet());
    scans.add(Read.Range.of(from, chunk.end(), chunk.rows()));
  }

  /** Counts a stored row that the members will load, unless it has been counted. */
  void addLoaded(Bytes key, int length) {
    if (!loaded.contains(key)) {
      grow(0, sizeOf(key, Bytes.EMPTY) + length);
      loaded.add(key);
    }
  }

  /** Whether the stored row with this key, if there is one, has been counted. */
  boolean hasTouched(Bytes key) {
    return loaded.contains(key) || lookups.containsKey(key) || writes.containsKey(key);
  }

  /** Reserves the memory for a value that may be written next. */
  void expect(Bytes plaintext) {
    reservation.growTo(
        Math.min(commitBytes + plaintext.length(), TransactionLimits.MAX_COMMIT_BYTES), readBytes);
  }

  void addWrite(Bytes key, Optional<Bytes> plaintext) {
    Optional<Bytes> earlier = writes.get(key);
    long replaced = earlier == null ? 0 : sizeOf(key, earlier.orElse(Bytes.EMPTY));
    grow(sizeOf(key, plaintext.orElse(Bytes.EMPTY)) - replaced, 0);
    writes.put(key, plaintext);
  }

  SortedMap<Bytes, Optional<Bytes>> writes() {
    return Collections.unmodifiableSortedMap(writes);
  }

  /** An upper bound on the size of the encoded reads and writes. */
  public int commitBytes() {
    return commitBytes;
  }

  /** Encrypts the writes. Each call uses new nonces. */
  public Commit toCommit(Sealer sealer) {
    List<Write> encrypted = new ArrayList<>();
    writes.forEach(
        (key, plaintext) ->
            encrypted.add(
                plaintext.isPresent()
                    ? Write.put(key, plaintext.get(), sealer)
                    : Write.remove(key)));
    return new Commit(
        Stream.concat(lookups.values().stream(), scans.stream()).toList(), encrypted, readBytes);
  }

  private void grow(long moreCommitBytes, long moreReadBytes) {
    if (commitBytes + moreCommitBytes > TransactionLimits.MAX_COMMIT_BYTES) {
      throw CoreError.TRANSACTION_TOO_LARGE.fault(
          "The rows that the transaction writes and the keys that it reads exceed %s bytes.",
          TransactionLimits.MAX_COMMIT_BYTES);
    }
    if (readBytes + moreReadBytes > TransactionLimits.MAX_READ_BYTES) {
      throw CoreError.TRANSACTION_TOO_LARGE.fault(
          "The rows that the transaction reads, replaces or removes exceed %s bytes.",
          TransactionLimits.MAX_READ_BYTES);
    }
    reservation.growTo(commitBytes + (int) moreCommitBytes, readBytes + (int) moreReadBytes);
    commitBytes += (int) moreCommitBytes;
    readBytes += (int) moreReadBytes;
  }

  private static long sizeOf(Bytes key, Bytes content) {
    return (long) TransactionLimits.OVERHEAD_BYTES + key.length() + content.length();
  }
}
