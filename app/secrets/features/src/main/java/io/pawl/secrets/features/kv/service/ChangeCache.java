// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static java.util.Objects.requireNonNull;

import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.features.kv.state.ChangeTable;
import io.pawl.secrets.features.kv.state.ChangeTable.ChangeSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Decoded segments of the change history, shared by all feeds. A segment is found by the revision
 * that precedes it, so feeds that follow one another read the same chain of segments. Thread-safe.
 *
 * <p>Eviction is first in, first out. A cache that evicts by frequency would keep the segments that
 * every feed has read, and drop those that a lagging feed needs next.
 */
final class ChangeCache {
  private static final long MAX_BYTES = 16 << 20;
  private static final int SEGMENT_OVERHEAD = 256;

  private final State state;
  private final Map<Long, Segment> segments = new ConcurrentHashMap<>();
  private final Queue<Long> loadOrder = new ArrayDeque<>();
  private long bytes;

  /** Every change after some revision, up to and including another. */
  record Segment(List<FeedEvent> events, long through) {
    private int heapBytes() {
      // A string takes up to two bytes per character.
      return SEGMENT_OVERHEAD + 2 * events.stream().mapToInt(FeedEvent::size).sum();
    }
  }

  ChangeCache(State state) {
    this.state = state;
  }

  Optional<Segment> getIfPresent(long after) {
    return Optional.ofNullable(segments.get(after));
  }

  /**
   * The segment after a revision, which may take one scan of one page. If it has been evicted, the
   * new segment starts with all the events of the old one.
   *
   * @param limit the last revision to include. It has been applied, and never decreases
   */
  Segment get(long after, LongSupplier limit) {
    return getIfPresent(after).orElseGet(() -> load(after, limit));
  }

  private synchronized Segment load(long after, LongSupplier limit) {
    Segment segment = segments.get(after);
    if (segment == null) {
      segment = scan(after, limit.getAsLong());
      segments.put(after, segment);
      loadOrder.add(after);
      bytes += segment.heapBytes();
      while (bytes > MAX_BYTES) {
        bytes -= requireNonNull(segments.remove(loadOrder.remove())).heapBytes();
      }
    }
    return segment;
  }

  private Segment scan(long after, long limit) {
    StatePage<ChangeSet> page = ChangeTable.after(state, after);
    // Checked after the scan, because a cleanup may commit just before it.
    requireRetained(state, after);
    long through = Math.min(limit, page.next(ChangeSet::revision).orElse(limit));
    List<FeedEvent> events = new ArrayList<>();
    for (ChangeSet change : page.items()) {
      if (change.revision() <= through) {
        change.values().forEach(value -> events.add(new FeedEvent(change.revision(), value)));
      }
    }
    return new Segment(events, through);
  }

  /** Throws if changes after a revision are gone, so that no client silently misses them. */
  static void requireRetained(State state, long after) {
    long newest = state.revision();
    if (!ChangeTable.retains(state, after, newest)) {
      throw KvError.CHANGES_FORGOTTEN.fault(
          "The changes after revision %s have been compacted. The latest revision is %s.",
          after, newest);
    }
  }
}
