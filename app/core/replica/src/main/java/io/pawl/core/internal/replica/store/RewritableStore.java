// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Range;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.replica.keys.KekChoice;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An {@link EncryptedStore} that can move to new files and a new key while it is in use (ADR 0107).
 *
 * <p>An engine may keep a deleted row in its files for any length of time, and the storage port has
 * no way to make it stop. So the live rows are copied to a new directory, and the old directory is
 * deleted. That works with every engine. Thread-safe.
 */
public final class RewritableStore implements WriterRegistryStore {
  private static final Logger LOG = LoggerFactory.getLogger(RewritableStore.class);

  /** How long new operations are held back at a time, while the running ones finish. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(20);

  private static final Duration DRAIN_INTERVAL = Duration.ofMillis(200);

  /** How long to wait for a moment without a long scan, such as that of a snapshot or a scrub. */
  private static final Duration SWITCH_TIMEOUT = Duration.ofMinutes(10);

  private final EncryptedEngine engine;
  private final Supplier<Path> directory;
  private final Consumer<Fault> onLoss;

  /** Held for a whole rewrite. */
  private final Object rewriting = new Object();

  /**
   * Held while a rewrite changes files, but not while it waits for the KEK, so that {@link #close}
   * need not.
   */
  private final Object changingFiles = new Object();

  /** Every operation shares this lock, and the switch to the copy excludes them. */
  private final ReadWriteLock access = new ReentrantReadWriteLock();

  /** Fair, so that commits and the batches of a copy take turns. */
  private final Lock commits = new ReentrantLock(/* fair= */ true);

  private volatile EncryptedStore current;
  private volatile Optional<StoreCopy> copy = Optional.empty();
  private volatile boolean isClosed;

  /**
   * Opens a store, as {@link EncryptedEngine#open} does.
   *
   * @param directory is asked before each change to the files, so that it can refuse once another
   *     directory has taken its place
   * @param onLoss told if a failed rewrite has left the store closed. Opening it again repairs that
   */
  public RewritableStore(EncryptedEngine engine, Supplier<Path> directory, Consumer<Fault> onLoss) {
    this.engine = engine;
    this.directory = directory;
    this.onLoss = onLoss;
    this.current = engine.open(directory.get());
  }

  /**
   * Whether the store's files may hold an earlier key ring than the current one, or the store key
   * is wrapped with another KEK than that ring. May block on the KEK.
   */
  public boolean isOutdated() {
    return shared(this::ring)
        .filter(ring -> !shared(store -> store.hasHeldOnly(ring)) || !isUnderKekOf(ring))
        .isPresent();
  }

  /**
   * With two KEKs, a store can have the wrong one. It may have been created before it knew the
   * ring, or a rewrap may have overtaken its rewrite.
   */
  private boolean isUnderKekOf(KeyRing ring) {
    return !KekChoice.isReplacing(engine.kek())
        || kekOf(ring)
            .canUnwrap(KeyBinding.ofStoreKey(engine.cluster()), shared(EncryptedStore::wrappedKey));
  }

  private Kek kekOf(KeyRing ring) {
    return new KekChoice(engine.kek(), engine.cluster()).wrapping(ring);
  }

  private Optional<KeyRing> ring(EncryptedStore store) {
    return KeyTable.ring(engine.catalog().state(store));
  }

  /**
   * Rewrites the store if it is {@linkplain #isOutdated outdated}. Afterwards, its files hold
   * nothing that was removed before the latest change to the keys. Blocks.
   *
   * @param requireSpace runs before each batch of rows, and throws if the disk is too full
   * @throws Fault if the rewrite fails. No row is lost
   */
  public void rewriteIfOutdated(Runnable requireSpace) {
    synchronized (rewriting) {
      Optional<StoreKey> key =
          isOutdated() ? shared(this::ring).map(this::kekOf).map(engine::newKey) : Optional.empty();
      synchronized (changingFiles) {
        try {
          requireOpen();
          files().deleteCopies();
          if (key.isPresent()) {
            rewrite(key.get(), requireSpace);
          }
        } catch (IOException e) {
          throw unavailable(e);
        }
      }
    }
  }

  private void rewrite(StoreKey key, Runnable requireSpace) throws IOException {
    requireHeapForCopy();
    requireSpace.run();

    LOG.info("Rewriting the store under a new key, because the key ring has changed.");
    Stopwatch elapsed = Stopwatch.createStarted();
    try (WriterRegistryStore raw = engine.engine().open(files().createCopy())) {
      EncryptedStore target = EncryptedStore.create(raw, key, files().scratch());
      StoreCopy started = new StoreCopy(current, target, commits);
      try {
        mirrorTo(Optional.of(started));
        while (started.copyBatch()) {
          requireOpen();
          requireSpace.run();
        }
        switchTo(target, started, raw);
      } finally {
        mirrorTo(Optional.empty());
      }
    } catch (IOException | RuntimeException | Error e) {
      ResourceStack.closeAfter(e, this::discardCopy);
      throw e;
    }
    files().deleteCopies();
    LOG.info("Rewrote the store in {}.", elapsed);
  }

  /** Throws {@code ROW_LIMIT_REACHED} unless the heap has room for the index of a copy. */
  public void requireHeapForCopy() {
    if (dataRows() > RowIndex.limitWhileCopying()) {
      throw StoreError.ROW_LIMIT_REACHED.fault(
          "Rewriting the store needs a second index, so it works with at most %s rows, not %s. Restart this member with a larger heap.",
          RowIndex.limitWhileCopying(), dataRows());
    }
  }

  private void mirrorTo(Optional<StoreCopy> next) {
    commits.lock();
    try {
      copy = next;
    } finally {
      commits.unlock();
    }
  }

  /** Keeps the files of a closed store, because the copy may already have replaced the original. */
  private void discardCopy() throws IOException {
    if (!isClosed) {
      files().deleteCopies();
    }
  }

  private void switchTo(EncryptedStore target, StoreCopy complete, WriterRegistryStore raw) {
    // Write out the engines' buffers now, to shorten the pause for closing them.
    raw.sync();
    sync();
    awaitExclusiveAccess();
    try {
      complete.requireComplete();
      mirrorTo(Optional.empty());
      raw.close();
      replaceFiles(files(), target);
    } finally {
      access.writeLock().unlock();
    }
  }

  /** Never queues for long, because every new operation would wait behind this thread. */
  private void awaitExclusiveAccess() {
    Stopwatch waited = Stopwatch.createStarted();
    while (!Uninterruptibles.tryLockUninterruptibly(access.writeLock(), DRAIN_TIMEOUT)) {
      requireOpen();
      if (waited.elapsed().compareTo(SWITCH_TIMEOUT) > 0) {
        throw LogError.OVERLOADED.fault(
            "Snapshots, backups or a scrub have kept the store busy for %s.", waited);
      }
      Uninterruptibles.sleepUninterruptibly(DRAIN_INTERVAL);
    }
  }

  private void replaceFiles(StoreDirectory files, EncryptedStore target) {
    try {
      closeOriginal();
      files.replace();
      target.reattach(engine.engine().open(files.path()));
      current = target;
    } catch (IOException | RuntimeException | Error e) {
      Fault fault = e instanceof Fault known ? known : unavailable(e);
      isClosed = true;
      onLoss.accept(fault);
      throw fault;
    }
  }

  private void closeOriginal() {
    try {
      current.close();
    } catch (Fault fault) {
      LOG.warn(
          "The old store did not close cleanly. Its copy is complete, and replaces it.", fault);
    }
  }

  private StoreDirectory files() {
    return new StoreDirectory(directory.get());
  }

  private static Fault unavailable(Throwable cause) {
    return StoreError.STORE_UNAVAILABLE.fault(cause, "Cannot rewrite the store: %s.", cause);
  }

  private void requireOpen() {
    if (isClosed) {
      throw StoreError.STORE_CLOSED.fault("The node is stopping.");
    }
  }

  private <T> T shared(Function<EncryptedStore, T> operation) {
    access.readLock().lock();
    try {
      return operation.apply(current);
    } finally {
      access.readLock().unlock();
    }
  }

  private void run(Consumer<EncryptedStore> operation) {
    access.readLock().lock();
    try {
      operation.accept(current);
    } finally {
      access.readLock().unlock();
    }
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return shared(store -> store.get(key));
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    run(store -> store.scan(from, visitor));
  }

  @Override
  public void scanRange(Bytes from, Bytes to, BiPredicate<Bytes, Bytes> visitor) {
    run(store -> store.scanRange(from, to, visitor));
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    run(
        store -> {
          commits.lock();
          try {
            store.commit(changes);
            copy.ifPresent(it -> it.mirror(changes));
          } finally {
            commits.unlock();
          }
        });
  }

  @Override
  public void sync() {
    run(EncryptedStore::sync);
  }

  @Override
  public void verifyFiles(IntConsumer pace) {
    run(store -> store.verifyFiles(pace));
  }

  /** See {@link EncryptedStore#firstSecretKey}. */
  Optional<Bytes> firstSecretKey(Range<Bytes> range, Direction direction) {
    return current.firstSecretKey(range, direction);
  }

  /** See {@link EncryptedStore#forEachRow}. */
  void forEachRow(BiConsumer<Bytes, Bytes> visitor) {
    run(store -> store.forEachRow(visitor));
  }

  /** See {@link RowIndex#spareBytes}. */
  long spareHeapBytes() {
    return current.spareHeapBytes();
  }

  /** See {@link EncryptedStore#dataRows}. */
  public long dataRows() {
    return current.dataRows();
  }

  /** See {@link EncryptedStore#overheadRows}. */
  public long overheadRows() {
    return current.overheadRows();
  }

  /** See {@link EncryptedStore#rowLimit}. */
  public long rowLimit() {
    return current.rowLimit();
  }

  /** Also ends a rewrite, and waits until that no longer touches any file. */
  @Override
  public void close() {
    isClosed = true;
    synchronized (changingFiles) {
      current.close();
    }
  }
}
