// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/// Deletes replaced pages from the engine, once no pinned tree has them. Each reader pins a tree,
/// and so does the checkpoint.
///
/// Page IDs only grow, so a page belongs to an unbroken series of trees: from the first whose
/// [PageTree#nextId] exceeds its ID, to the one in which it was replaced. A pin therefore keeps at
/// most one copy of the tree on disk, however long it lasts.
///
/// Each step of a flush also stores a list of the pages that it replaced, so that they are not
/// forgotten in a crash. The lists are not authenticated, because a forged one can only delete
/// pages, which a read detects.
///
/// ```
/// "replaced:" the nextId u64 of the last tree that had the pages      their IDs, each u64
/// ```
///
/// Any thread may pin, unpin and count the pins. Only the thread that flushes may call the other
/// methods.
final class Garbage {
  static final Bytes LISTS = Bytes.utf8("replaced:");

  /// Sorts after the name of every list.
  static final Bytes END_OF_LISTS = Bytes.utf8("replaced;");

  private final WriterRegistryStore engine;

  /// The [PageTree#nextId] of each pinned tree.
  private final Multiset<Long> pins = ConcurrentHashMultiset.create();

  private final Deque<Replaced> lists = new ArrayDeque<>();

  /// A list of replaced pages.
  ///
  /// @param lastTree the [PageTree#nextId] of the last tree that had them
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared for equality.
  record Replaced(long lastTree, long[] ids) {
    Bytes name() {
      return nameOf(lastTree);
    }

    Bytes encode() {
      ByteWriter out = new ByteWriter(Long.BYTES * ids.length);
      Arrays.stream(ids).forEach(out::u64);
      return out.toBytes();
    }
  }

  Garbage(WriterRegistryStore engine) {
    this.engine = engine;
  }

  private static Bytes nameOf(long lastTree) {
    return LISTS.concat(Rows.u64(lastTree));
  }

  /// Takes no lock, so a flush may replace the tree and delete its pages at the same time. The
  /// caller must check afterwards that the tree has not been replaced.
  void pin(PageTree tree) {
    pins.add(tree.nextId());
  }

  void unpin(PageTree tree) {
    pins.remove(tree.nextId());
  }

  /// Moves a pin, so that [#pinCount] sees it exactly once.
  synchronized void movePin(PageTree from, PageTree to) {
    pin(to);
    unpin(from);
  }

  synchronized int pinCount() {
    return pins.size();
  }

  /// Returns the newest pinned tree that is no newer than this one, or 0 if there is none. Trees
  /// are identified by their [PageTree#nextId].
  private long newestPinUpTo(long tree) {
    return pins.elementSet().stream().filter(pin -> pin <= tree).reduce(0L, Math::max);
  }

  /// Queues a list for collection. Its tree must have been replaced, so that no new reader will use
  /// it.
  void add(Replaced list) {
    lists.add(list);
  }

  int listCount() {
    return lists.size();
  }

  /// Deletes the pages of the next few lists, unless they are pinned. A list that has pages left
  /// goes to the end of the queue.
  void collect(int maxLists) {
    Map<Bytes, Optional<Bytes>> deletions = new HashMap<>();
    for (int i = Math.min(maxLists, lists.size()); i > 0; i--) {
      Replaced list = lists.remove();
      // Later trees lack these pages. Among the other pinned trees, only the newest matters,
      // because it still has each of these pages that an older one has.
      long pinnedNextId = newestPinUpTo(list.lastTree());
      LongStream.Builder pinned = LongStream.builder();
      for (long id : list.ids()) {
        if (id < pinnedNextId) {
          pinned.add(id);
        } else {
          deletions.put(Pager.nameOf(id), Optional.empty());
        }
      }
      Replaced rest = new Replaced(list.lastTree(), pinned.build().toArray());
      if (rest.ids().length > 0) {
        lists.add(rest);
      } else {
        deletions.put(list.name(), Optional.empty());
      }
    }
    if (!deletions.isEmpty()) {
      engine.commit(deletions);
    }
  }

  /// Deletes every page that a checkpoint does not have, when its store is opened: those that were
  /// replaced before it, and those that an unfinished flush wrote after it.
  void recover(PageTree checkpoint) {
    Bytes firstListAfterCheckpoint = nameOf(checkpoint.nextId());
    engine.scanRange(
        LISTS,
        END_OF_LISTS,
        (name, list) -> {
          Map<Bytes, Optional<Bytes>> deletions = new HashMap<>();
          deletions.put(name, Optional.empty());
          // Spare the pages of a later list. It is from the unfinished flush, so the checkpoint may
          // have them.
          if (name.compareTo(firstListAfterCheckpoint) < 0) {
            LongBuffer ids = ByteBuffer.wrap(list.toArray()).asLongBuffer();
            while (ids.hasRemaining()) {
              deletions.put(Pager.nameOf(ids.get()), Optional.empty());
            }
          }
          engine.commit(deletions);
          return true;
        });
    engine.scanRange(
        Pager.nameOf(checkpoint.nextId()),
        Pager.END_OF_PAGES,
        (name, _) -> {
          engine.commit(Map.of(name, Optional.empty()));
          return true;
        });
  }
}
