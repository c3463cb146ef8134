// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static com.google.common.base.Preconditions.checkArgument;

/// The sizes of a store's parts, in bytes. None depends on the number of rows. They are not stored,
/// so they may differ between members, and change at any restart.
///
/// @param pageBytes the target size of a page. A page takes between a half and one and a half times
///   as much
/// @param stepBytes how much one step of a flush, a copy or a scrub handles
/// @param memtableBytes the most heap for changes that are not in a page yet
/// @param flushBytes the most bytes that a flush may write, and so add to the disk until it has
///   finished
/// @param heapBytes the heap for the memtables and the cache of decrypted pages together. The cache
///   gets whatever the memtables are not using
public record StoreSizes(
    int pageBytes, int stepBytes, long memtableBytes, long flushBytes, long heapBytes) {
  private static final int MIB = 1 << 20;
  private static final int PAGE_BYTES = 4096;
  private static final int MIN_PAGE_BYTES = 64;
  private static final int MAX_PAGE_BYTES = 16 << 10;
  private static final int PAGES_PER_STEP = 32;
  private static final long MAX_MEMTABLE_BYTES = 64 * MIB;
  static final long MIN_FLUSH_BYTES = MIB;
  private static final long MAX_FLUSH_BYTES = 65_536L * PAGE_BYTES;

  /// A new generation is filled in batches of [#stepBytes], and flushed after this many, so that it
  /// needs little heap.
  static final int BATCHES_PER_FLUSH = 8;

  public StoreSizes {
    checkArgument(
        pageBytes >= MIN_PAGE_BYTES && pageBytes <= MAX_PAGE_BYTES,
        "Invalid page size %s.",
        pageBytes);
  }

  /// Returns the sizes for a member. The memtables may take two fifths of the heap, up to a limit.
  /// The memtables, the cache and a flush each get at least 1 MiB.
  ///
  /// @param heapBytes for the cache and the memtables together
  /// @param diskBytes the disk space that is always free for a flush
  public static StoreSizes of(long heapBytes, long diskBytes) {
    long memtableBytes = Math.clamp(heapBytes / 5 * 2, MIB, MAX_MEMTABLE_BYTES);
    return new StoreSizes(
        PAGE_BYTES,
        PAGES_PER_STEP * PAGE_BYTES,
        memtableBytes,
        Math.clamp(diskBytes, MIN_FLUSH_BYTES, MAX_FLUSH_BYTES),
        Math.max(heapBytes, memtableBytes + MIB));
  }
}
