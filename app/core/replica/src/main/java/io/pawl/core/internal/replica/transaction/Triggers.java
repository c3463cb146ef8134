// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.Range;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.CompletableFuture;

/// Notices when rows that a function has read change. A *trigger* is a future that completes at the
/// first such change. A watch uses one to know when to read again. So does a transaction that
/// skipped the read barrier, to find out whether it has read stale rows. Thread-safe.
///
/// Every key in a range starts with the common prefix of the range's bounds. The ranges are indexed
/// by that prefix, so a change looks only at the ranges under the prefixes of its keys.
final class Triggers {
  @GuardedBy("this")
  private final SetMultimap<Bytes, WatchedRange> byPrefix = LinkedHashMultimap.create();

  /// The length of each watched range's prefix. A changed key is looked up only at these lengths.
  @GuardedBy("this")
  private final Multiset<Integer> prefixLengths = TreeMultiset.create();

  private record WatchedRange(Bytes prefix, Range<Bytes> range, CompletableFuture<Void> trigger) {}

  /// Completes a trigger at the next change to these keys. To remove the trigger before that,
  /// complete or cancel it.
  void add(Footprint keys, CompletableFuture<Void> trigger) {
    List<WatchedRange> ranges =
        keys.ranges().stream()
            .map(it -> new WatchedRange(commonPrefixOf(it), it, trigger))
            .toList();
    index(ranges);
    trigger.whenComplete((_, _) -> remove(ranges));
  }

  private static Bytes commonPrefixOf(Range<Bytes> range) {
    Bytes from = range.lowerEndpoint();
    return from.prefix(Arrays.mismatch(from.toArray(), range.upperEndpoint().toArray()));
  }

  private synchronized void index(List<WatchedRange> ranges) {
    for (WatchedRange watched : ranges) {
      if (byPrefix.put(watched.prefix(), watched)) {
        prefixLengths.add(watched.prefix().length());
      }
    }
  }

  private synchronized void remove(List<WatchedRange> ranges) {
    for (WatchedRange watched : ranges) {
      if (byPrefix.remove(watched.prefix(), watched)) {
        prefixLengths.remove(watched.prefix().length());
      }
    }
  }

  /// Completes the triggers that watch any of these keys. Their callbacks run outside the lock.
  void fire(NavigableSet<Bytes> changed) {
    affectedBy(changed).forEach(watched -> watched.trigger().complete(null));
  }

  private synchronized List<WatchedRange> affectedBy(NavigableSet<Bytes> changed) {
    List<WatchedRange> nearby = new ArrayList<>();
    for (int length : prefixLengths.elementSet()) {
      // Look up each distinct prefix once. Keys with the same prefix are adjacent, so remembering
      // the last prefix is enough. Collecting them all could take more memory than the heap has.
      Bytes lastPrefix = null;
      for (Bytes key : changed) {
        if (key.length() >= length && (lastPrefix == null || !key.startsWith(lastPrefix))) {
          lastPrefix = key.prefix(length);
          nearby.addAll(byPrefix.get(lastPrefix));
        }
      }
    }
    nearby.removeIf(watched -> !containsAny(watched.range(), changed));
    return nearby;
  }

  private static boolean containsAny(Range<Bytes> range, NavigableSet<Bytes> keys) {
    return Direction.ASCENDING.firstOf(keys, range).isPresent();
  }

  void fireAll() {
    all().forEach(watched -> watched.trigger().complete(null));
  }

  private synchronized List<WatchedRange> all() {
    return List.copyOf(byPrefix.values());
  }
}
