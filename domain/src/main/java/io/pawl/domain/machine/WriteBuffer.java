// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.Bytes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/// Uncommitted writes on top of a base map. [#get] and [#scanRange] see them, but [#scan] shows
/// only the base. The buffer also tracks their total size, for the [WriteLimits].
final class WriteBuffer implements OrderedBytes {
  private final OrderedBytes base;
  private final Map<Bytes, Optional<Bytes>> writes = new LinkedHashMap<>();
  private long totalBytes;

  WriteBuffer(OrderedBytes base) {
    this.base = base;
  }

  /// An empty value deletes its key.
  Map<Bytes, Optional<Bytes>> writes() {
    return Collections.unmodifiableMap(writes);
  }

  /// The refusal for these writes, if their total exceeds the [WriteLimits].
  Optional<Refusal> excess() {
    return WriteLimits.checkTotal(writes.size(), totalBytes);
  }

  /// Like [#excess], for the writes of both buffers. A key that both write counts twice.
  Optional<Refusal> excessWith(WriteBuffer other) {
    return WriteLimits.checkTotal(
        writes.size() + other.writes.size(), totalBytes + other.totalBytes);
  }

  void put(Bytes key, Optional<Bytes> row) {
    Optional<Bytes> replaced = writes.put(key, row);
    totalBytes += WriteLimits.sizeOf(key, row);
    if (replaced != null) {
      totalBytes -= WriteLimits.sizeOf(key, replaced);
    }
  }

  void clear() {
    writes.clear();
    totalBytes = 0;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Optional<Bytes> written = writes.get(key);
    return written == null ? base.get(key) : written;
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    base.scan(from, visitor);
  }

  @Override
  public void scanRange(Bytes from, Bytes to, BiPredicate<Bytes, Bytes> visitor) {
    Merge merge = new Merge(visitor);
    writes.forEach((key, row) -> {
      if (row.isPresent() && key.compareTo(from) >= 0 && key.compareTo(to) < 0) {
        merge.unvisitedWrites.put(key, row.get());
      }
    });
    // A row of the base is skipped if the buffer has replaced or removed it.
    base.scanRange(
        from,
        to,
        (key, row) ->
            merge.visitWritesBefore(key) && (writes.containsKey(key) || merge.visit(key, row)));
    merge.visitWritesBefore(to);
  }

  /// Interleaves written rows with those of a scan. Its methods return whether to continue.
  private static final class Merge {
    final NavigableMap<Bytes, Bytes> unvisitedWrites = new TreeMap<>();
    private final BiPredicate<Bytes, Bytes> visitor;
    private boolean wantsMore = true;

    Merge(BiPredicate<Bytes, Bytes> visitor) {
      this.visitor = visitor;
    }

    boolean visit(Bytes key, Bytes row) {
      wantsMore = visitor.test(key, row);
      return wantsMore;
    }

    boolean visitWritesBefore(Bytes key) {
      while (wantsMore && unvisitedWrites.lowerKey(key) != null) {
        Map.Entry<Bytes, Bytes> first = unvisitedWrites.pollFirstEntry();
        wantsMore = visitor.test(first.getKey(), first.getValue());
      }
      return wantsMore;
    }
  }
}
