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

/// Tells a watch, or a run that awaits confirmation, when a row that it has read changes. A trigger
/// fires once. Thread-safe.
///
/// Every key in a range starts with the common prefix of the range's bounds. The ranges are indexed
/// by that prefix, so a change looks only at the ranges near its keys.
final class Triggers {
  @GuardedBy("this")
  private final SetMultimap<Bytes, Watched> byPrefix = LinkedHashMultimap.create();

  @GuardedBy("this")
  private final Multiset<Integer> prefixLengths = TreeMultiset.create();

  private record Watched(Bytes prefix, Range<Bytes> range, CompletableFuture<Void> trigger) {}

  /// Completes a trigger at the next change to these keys. Completing it otherwise removes it.
  void add(Footprint keys, CompletableFuture<Void> trigger) {
    List<Watched> ranges =
        keys.ranges().stream().map(it -> new Watched(commonPrefixOf(it), it, trigger)).toList();
    index(ranges);
    trigger.whenComplete((_, _) -> remove(ranges));
  }

  private static Bytes commonPrefixOf(Range<Bytes> range) {
    Bytes from = range.lowerEndpoint();
    return from.prefix(Arrays.mismatch(from.toArray(), range.upperEndpoint().toArray()));
  }

  private synchronized void index(List<Watched> ranges) {
    for (Watched watched : ranges) {
      if (byPrefix.put(watched.prefix(), watched)) {
        prefixLengths.add(watched.prefix().length());
      }
    }
  }

  private synchronized void remove(List<Watched> ranges) {
    for (Watched watched : ranges) {
      if (byPrefix.remove(watched.prefix(), watched)) {
        prefixLengths.remove(watched.prefix().length());
      }
    }
  }

  void fire(NavigableSet<Bytes> changed) {
    affectedBy(changed).forEach(watched -> watched.trigger().complete(null));
  }

  private synchronized List<Watched> affectedBy(NavigableSet<Bytes> changed) {
    List<Watched> nearby = new ArrayList<>();
    for (int length : prefixLengths.elementSet()) {
      // Keys with the same prefix are adjacent, so only the last prefix needs to be remembered.
      // Collecting them all could take more memory than the heap has.
      Bytes previous = null;
      for (Bytes key : changed) {
        if (key.length() >= length && (previous == null || !key.startsWith(previous))) {
          previous = key.prefix(length);
          nearby.addAll(byPrefix.get(previous));
        }
      }
    }
    nearby.removeIf(watched -> Direction.ASCENDING.firstOf(changed, watched.range()).isEmpty());
    return nearby;
  }

  void fireAll() {
    all().forEach(watched -> watched.trigger().complete(null));
  }

  private synchronized List<Watched> all() {
    return List.copyOf(byPrefix.values());
  }
}
