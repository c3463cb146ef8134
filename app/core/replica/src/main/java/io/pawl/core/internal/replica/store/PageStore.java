// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.collect.Iterators;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.store.PageTree.Merge;
import io.pawl.core.internal.replica.store.PageTree.PageSource;
import io.pawl.core.internal.replica.store.TreePage.Cell;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.wire.ByteViews;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// An ordered map in encrypted pages: a copy-on-write B+ tree behind two memtables.
///
/// The engine must not see keys or values. Encrypting each row separately would scatter them, and
/// leave no way to scan without an index of all keys in memory. So this store keeps its own tree,
/// as SQLCipher and InnoDB do, and uses the engine only to hold numbered pages of ciphertext. The
/// engine is a [WriterRegistryStore]: the storage port is named after its first use.
///
/// ```
///             commit                     A read takes the first of these three that has its key.
///               |
///               v
///      +-----------------+  freeze  +-----------------+
///      | active memtable | -------> | frozen memtable |                              in the heap
///      +-----------------+          +-----------------+
///  - - - - - - - - - - - - - - - - - - - - - | flush, in steps - - - - - - - - - - - - - - - - -
///                                            v                                     in the engine
///         checkpoint                    current tree
///             |                              |
///          [page 4]                       [page 7]         A branch holds the ID and the tag of
///          /   |   \                      /   |   \        each child. This flush has so far
///         v    v    v                    v    v    v       replaced leaf 1 with leaves 5 and 6,
///        [1]  [2]  [3]                  [5]  [6]  2, 3     and shares the other two.
/// ```
///
/// ## Authentication
///
/// The checkpoint is encrypted, and holds the tag of the root. Each branch holds the tags of its
/// children. Every read descends from the root, so it detects a page that is modified, missing,
/// stale or misplaced, and nobody can hide a row from a scan. An attacker can only roll back the
/// whole store, which is the same as a crash.
///
/// ## Writing
///
/// Encrypting a page for each changed row would be slow, so a commit changes only the *active*
/// memtable. Once that is nearly full, it is *frozen*, and a *flush* merges it into the tree in key
/// order. A flush consists of steps of a few milliseconds, each of which frees a part of the frozen
/// memtable.
///
/// The store has no threads. Its owner should call [#flushIfDue] regularly. If commits outpace
/// that, each one takes as many steps as keep the memtables within their limits. A busy store
/// therefore slows its writer down evenly, and never stops it for a whole flush.
///
/// ## Crashes
///
/// The last step of a flush writes the *checkpoint*. A memtable is frozen between two commits, so a
/// checkpoint is the state after a whole commit. A crash returns to the last one, and the Raft log
/// restores the rest. No page is ever overwritten, and those of a checkpoint are deleted only after
/// the next one has been written. The engine keeps a prefix of its commits, so the checkpoint that
/// survives has all of its pages, even if nothing was synced.
///
/// ## Reading
///
/// The memtables and the tree are immutable, so a [ReadView] gets a consistent state by keeping
/// their three roots. This is multiversion concurrency control (MVCC) without version numbers. The
/// view *pins* its tree, so that [Garbage] leaves those pages alone.
///
/// One thread commits at a time, while any number of threads read and flush. [LocalStore] states
/// the order of the locks.
///
/// ```
/// "page:" id u64       a TreePage or a large value, encrypted by PageCipher
/// "replaced:" u64      see Garbage
/// "root"               the checkpoint, encrypted: next_id u64 | page_count u64 | [PageRef]
/// ```
final class PageStore {
  private static final Bytes CHECKPOINT = Bytes.utf8("root");

  /// How full the memtables are when a flush begins. The rest is for the commits meanwhile.
  private static final double FLUSH_THRESHOLD = 0.85;

  /// Each step adds one list of garbage, so collecting several catches up with any backlog.
  private static final int LISTS_PER_STEP = 4;

  /// The state after one commit.
  record Version(Memtable active, Memtable frozen, PageTree tree) {
    static Version of(PageTree tree) {
      return new Version(Memtable.EMPTY, Memtable.EMPTY, tree);
    }

    long memtableBytes() {
      return (long) active.heapBytes() + frozen.heapBytes();
    }

    Optional<FoundRow> find(Bytes key, PageSource pages) {
      byte[] wanted = ByteViews.arrayOf(key);
      return active
          .find(wanted)
          .or(() -> frozen.find(wanted))
          .or(() -> tree.find(wanted, pages))
          .filter(cell -> !cell.isRemoval())
          .map(cell -> new FoundRow(key, cell, pages));
    }
  }

  private final WriterRegistryStore engine;
  private final PageCipher cipher;
  private final Pager pager;
  private final Garbage garbage;
  private final StoreSizes sizes;
  private final Consumer<Fault> onReadFailure;

  /// Read without a lock, and replaced under [#versionLock].
  private volatile Version latest;

  private final Object versionLock = new Object();

  /// Held for one step of a flush. It is fair, so a commit waits for one step of each thread.
  private final Lock flushLock = new ReentrantLock(/* fair= */ true);

  /// The tree after the last finished flush. Only a [complete][#complete] store writes it to the
  /// engine. Guarded by [#flushLock].
  private PageTree checkpoint;

  /// False while a new store is being filled. Guarded by [#flushLock].
  private boolean isComplete;

  private final AtomicLong finishedFlushes = new AtomicLong();
  private volatile boolean isFlushRequested;
  private volatile long flushLimit = Long.MAX_VALUE;

  /// Present once this store is closed.
  private volatile Optional<Supplier<Fault>> closedFault = Optional.empty();

  private PageStore(
      WriterRegistryStore engine,
      PageCipher cipher,
      Cache<PageRef, byte[]> cache,
      StoreSettings settings,
      Optional<PageTree> stored) {
    this.engine = engine;
    this.cipher = cipher;
    this.pager = new Pager(engine, cipher, cache);
    this.garbage = new Garbage(engine);
    this.sizes = settings.sizes();
    this.onReadFailure = settings::report;
    this.checkpoint = stored.orElse(PageTree.EMPTY);
    this.isComplete = stored.isPresent();
    this.latest = Version.of(checkpoint);
    garbage.pin(checkpoint);
  }

  /// Opens a store. This reads only the checkpoint, and whatever a crash has left to delete.
  ///
  /// @throws Fault `STORE_CORRUPTED` if the checkpoint is missing or not authentic
  static PageStore open(
      WriterRegistryStore engine,
      PageCipher cipher,
      Cache<PageRef, byte[]> cache,
      StoreSettings settings) {
    PageTree checkpoint = readCheckpoint(engine, cipher);
    PageStore store = new PageStore(engine, cipher, cache, settings, Optional.of(checkpoint));
    store.garbage.recover(checkpoint);
    return store;
  }

  /// Begins a store in an empty engine. It writes no checkpoint until it is [complete][#complete],
  /// so nobody can ever pass off a part of its rows as a whole state.
  static PageStore begin(
      WriterRegistryStore engine,
      PageCipher cipher,
      Cache<PageRef, byte[]> cache,
      StoreSettings settings) {
    return new PageStore(engine, cipher, cache, settings, /* stored= */ Optional.empty());
  }

  /// Like [#sync], for a new store whose commits now add up to a whole state.
  void complete(Runnable checkCanceled) {
    flush(checkCanceled);
    runWithFlushLock(() -> {
      engine.commit(Map.of(CHECKPOINT, Optional.of(encodeCheckpoint(checkpoint))));
      isComplete = true;
    });
    syncCheckpoint();
  }

  // Reading.

  /// Looks up a row in the latest state. This pins nothing, because it is cheaper to try again in
  /// the rare case that a flush has deleted a page meanwhile.
  ///
  /// @param part returns what the caller needs of the row
  <T> Optional<T> get(Bytes key, Function<FoundRow, T> part) {
    while (true) {
      requireOpen();
      Version version = latest;
      try {
        return version.find(key, pager::read).map(part);
      } catch (Fault fault) {
        // If the tree is still the latest, no flush can have deleted the page.
        if (isOpen() && latest.tree().equals(version.tree())) {
          throw report(fault);
        }
      }
    }
  }

  /// Returns a view of the latest state, which the caller must close.
  ReadView view() {
    return pin(() -> latest, pager::read, this::requestFlush);
  }

  /// Like [#view], for one pass over many rows. It leaves the cache as it is, and causes no flush.
  ReadView bulkView() {
    return pin(() -> latest, pager::readOnce, /* requestFlush= */ () -> {});
  }

  /// Makes all previous commits durable, and returns a view of a durable state that includes them.
  /// Like a [#bulkView], it leaves the cache as it is. It also holds no memtable.
  ReadView durableView(Runnable checkCanceled) {
    flush(checkCanceled);
    ReadView view =
        withFlushLock(
            () -> pin(() -> Version.of(checkpoint), pager::readOnce, /* requestFlush= */ () -> {}));
    try {
      syncCheckpoint();
      return view;
    } catch (RuntimeException | Error e) {
      view.close();
      throw e;
    }
  }

  private ReadView pin(Supplier<Version> state, PageSource pages, Runnable requestFlush) {
    while (true) {
      Version version = state.get();
      garbage.pin(version.tree());
      // A flush replaces a tree before it looks for pins. So unless this check sees the new tree,
      // the flush will see this pin. That is the protocol of a hazard pointer.
      if (state.get().tree().nextId() == version.tree().nextId()) {
        return new ReadView(this, version, pages, requestFlush);
      }
      unpin(version);
    }
  }

  void unpin(Version version) {
    garbage.unpin(version.tree());
  }

  /// Whether a view is open, or a scrub is reading. The checkpoint always has a pin.
  boolean hasReaders() {
    return garbage.pinCount() > 1;
  }

  /// Reports a failed read, and returns the failure for the caller to throw.
  Fault report(Fault fault) {
    onReadFailure.accept(fault);
    return fault;
  }

  // Writing.

  /// Applies changes atomically, in memory. The caller must then [#makeRoom].
  ///
  /// @param changes the new value for each key, or `Optional.empty()` to remove the row
  void commit(Map<Bytes, Optional<Bytes>> changes) {
    requireOpen();
    update(now -> new Version(withChanges(now.active(), changes), now.frozen(), now.tree()));
  }

  private void update(UnaryOperator<Version> change) {
    synchronized (versionLock) {
      latest = change.apply(latest);
    }
  }

  private static Memtable withChanges(Memtable memtable, Map<Bytes, Optional<Bytes>> changes) {
    Memtable result = memtable;
    for (Map.Entry<Bytes, Optional<Bytes>> change : changes.entrySet()) {
      byte[] key = change.getKey().toArray();
      if (change.getValue().isPresent()) {
        result = result.with(Cell.inline(key, change.getValue().get()));
      } else if (key.length <= WriteLimits.MAX_KEY_BYTES) {
        // The state machine lets a command remove a longer key, which no row can have.
        result = result.with(Cell.removal(key));
      }
    }
    return result;
  }

  /// Flushes until the memtables are within their limits again.
  void makeRoom() {
    while (fullness() > 1) {
      flushStep(() -> fullness() > 1);
    }
  }

  /// How much of their limits the memtables use, where 1 means full. One limit is the heap. The
  /// other is what a flush would write, which matters in a large tree, where each change may fall
  /// into a different page.
  private double fullness() {
    Version now = latest;
    long heapBytes = now.memtableBytes();
    long pages = Math.min(now.active().size() + now.frozen().size(), now.tree().pageCount());
    long flushBytes = heapBytes + pages * sizes.pageBytes();
    return Math.max(
        (double) heapBytes / sizes.memtableBytes(),
        (double) flushBytes / Math.min(flushLimit, sizes.flushBytes()));
  }

  /// See [LocalStore#limitFlushes].
  void limitFlushes(long bytes) {
    flushLimit = bytes;
  }

  long memtableBytes() {
    return latest.memtableBytes();
  }

  /// Makes a flush due, however empty the memtables are.
  void requestFlush() {
    isFlushRequested = true;
  }

  /// Finishes a flush that is due or under way, and deletes the pages that no reader needs.
  void flushIfDue() {
    long targetCount = finishedFlushes.get() + 1;
    boolean hasMerged = true;
    while (hasMerged && finishedFlushes.get() < targetCount) {
      hasMerged = flushStep(() -> isFlushRequested || fullness() > FLUSH_THRESHOLD);
    }
    collectGarbage();
  }

  /// Brings all previous commits into a checkpoint. Later commits continue meanwhile.
  ///
  /// @param checkCanceled may throw to give up
  void flush(Runnable checkCanceled) {
    // A flush that is under way does not include the active memtable, so another must follow it.
    long targetCount =
        withFlushLock(() -> finishedFlushes.get() + (latest.frozen().isEmpty() ? 1 : 2));
    boolean hasMerged = true;
    while (hasMerged && finishedFlushes.get() < targetCount) {
      checkCanceled.run();
      hasMerged = flushStep(() -> finishedFlushes.get() < targetCount);
    }
  }

  /// Makes all previous commits durable.
  void sync(Runnable checkCanceled) {
    flush(checkCanceled);
    syncCheckpoint();
  }

  private void syncCheckpoint() {
    collectGarbage();
    engine.sync();
  }

  /// Takes one step of the current flush, and returns false if there was nothing to do.
  ///
  /// @param shouldBegin whether to begin a flush if none is under way
  @CanIgnoreReturnValue
  private boolean flushStep(BooleanSupplier shouldBegin) {
    return withFlushLock(() -> {
      if (latest.frozen().isEmpty() && shouldBegin.getAsBoolean()) {
        freeze();
      }
      boolean hasChanges = !latest.frozen().isEmpty();
      if (hasChanges) {
        mergeSomeChanges();
        garbage.collect(LISTS_PER_STEP);
      }
      return hasChanges;
    });
  }

  private void freeze() {
    isFlushRequested = false;
    update(now -> new Version(Memtable.EMPTY, now.active(), now.tree()));
  }

  /// Merges the first changes of the frozen memtable into the tree. The step that empties that
  /// memtable finishes the flush, and writes the checkpoint atomically with its pages.
  private void mergeSomeChanges() {
    Memtable frozen = latest.frozen();
    PageTree before = latest.tree();
    Pager.Batch batch = pager.new Batch(before.nextId());
    Merge merge = new Merge(before, frozen.scan(new byte[0], Direction.ASCENDING), batch, sizes);
    PageTree after = merge.run();
    Memtable rest = frozen.after(merge.lastChange());
    Garbage.Replaced replaced = new Garbage.Replaced(before.nextId(), batch.replacedIds());

    Map<Bytes, Optional<Bytes>> metadata = new HashMap<>();
    metadata.put(replaced.name(), Optional.of(replaced.encode()));
    if (rest.isEmpty() && isComplete) {
      metadata.put(CHECKPOINT, Optional.of(encodeCheckpoint(after)));
    }
    batch.commitWith(metadata);

    update(now -> new Version(now.active(), rest, after));
    garbage.add(replaced);
    if (rest.isEmpty()) {
      advanceCheckpoint(after);
      boolean areFlushesLimited = flushLimit != Long.MAX_VALUE;
      if (areFlushesLimited) {
        engine.sync(); // See LocalStore.limitFlushes.
      }
    }
  }

  private void advanceCheckpoint(PageTree written) {
    garbage.movePin(checkpoint, written);
    checkpoint = written;
    finishedFlushes.incrementAndGet();
  }

  /// Examines each list of garbage once.
  private void collectGarbage() {
    for (int left = withFlushLock(garbage::listCount); left > 0; left -= LISTS_PER_STEP) {
      runWithFlushLock(() -> garbage.collect(LISTS_PER_STEP));
    }
  }

  private <T> T withFlushLock(Supplier<T> step) {
    flushLock.lock();
    try {
      requireOpen();
      return step.get();
    } finally {
      flushLock.unlock();
    }
  }

  private void runWithFlushLock(Runnable step) {
    withFlushLock(() -> {
      step.run();
      return true;
    });
  }

  // The checkpoint.

  private Bytes encodeCheckpoint(PageTree tree) {
    ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES + PageRef.LENGTH);
    out.putLong(tree.nextId()).putLong(tree.pageCount());
    tree.root().ifPresent(root -> root.writeTo(out));
    return Bytes.wrap(cipher.encrypt(CHECKPOINT, out.array()));
  }

  static PageTree readCheckpoint(OrderedBytes engine, PageCipher cipher) {
    ByteBuffer in =
        engine
            .get(CHECKPOINT)
            .flatMap(stored -> cipher.decrypt(CHECKPOINT, stored.toArray()))
            .map(ByteBuffer::wrap)
            .orElseThrow(() ->
                Pager.notAuthentic("The store's checkpoint is missing, or failed authentication."));
    long nextId = in.getLong();
    long pageCount = in.getLong();
    Optional<PageRef> root = pageCount == 0 ? Optional.empty() : Optional.of(PageRef.read(in));
    return new PageTree(root, nextId, pageCount);
  }

  // Scrubbing and closing.

  /// Rereads the checkpoint and every page from the engine, bypassing the cache. It pins a tree for
  /// only a range of keys at a time, so a slow scrub keeps no garbage.
  ///
  /// @param pace receives the number of bytes of each page. It may block, or throw to end the scrub
  void scrub(IntConsumer pace) {
    if (!withFlushLock(() -> readCheckpoint(engine, cipher).equals(checkpoint))) {
      throw Pager.notAuthentic("The store's checkpoint is stale.");
    }
    PageSource pages =
        ref -> {
          byte[] page = pager.readFromEngine(ref);
          pace.accept(page.length);
          return page;
        };
    Optional<Bytes> next = Optional.of(Bytes.EMPTY);
    while (next.isPresent()) {
      next = scrubFrom(next.get(), pages);
    }
  }

  /// Scrubs a step's worth of rows, and returns the first key that is left, if any.
  private Optional<Bytes> scrubFrom(Bytes first, PageSource pages) {
    PageTree tree = withFlushLock(this::pinLatestTree);
    try {
      Iterator<FoundRow> rows =
          Iterators.transform(
              tree.scan(first.toArray(), Direction.ASCENDING, pages),
              cell -> new FoundRow(cell, pages));
      for (long bytes = 0; bytes < sizes.stepBytes() && rows.hasNext(); ) {
        FoundRow row = rows.next();
        bytes += row.key().length() + row.value().length();
      }
      return rows.hasNext() ? Optional.of(rows.next().key()) : Optional.empty();
    } finally {
      garbage.unpin(tree);
    }
  }

  private PageTree pinLatestTree() {
    PageTree tree = latest.tree();
    garbage.pin(tree);
    return tree;
  }

  boolean isOpen() {
    return closedFault.isEmpty();
  }

  void requireOpen() {
    Fault.throwIfPresent(closedFault.map(Supplier::get));
  }

  /// Closes the engine without a flush, so the memtables are lost.
  ///
  /// @param fault what every later operation fails with, including those of open views
  void close(Supplier<Fault> fault) {
    closedFault = Optional.of(fault);
    flushLock.lock();
    try {
      engine.close();
    } finally {
      flushLock.unlock();
    }
  }
}
