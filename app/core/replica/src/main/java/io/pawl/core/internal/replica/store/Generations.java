// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.github.benmanes.caffeine.cache.Cache;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.FailStopStore;
import io.pawl.ports.support.Halts;
import io.pawl.ports.support.ResourceStack;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The generations of a [LocalStore], and the steps that replace one with another:
///
/// 1. [#createNext] creates an empty generation.
/// 2. The caller fills it, and then [completes][PageStore#complete] it, which syncs it.
/// 3. [#switchTo] durably makes it the current one.
/// 4. [#deleteAllButCurrent] deletes the one that it has replaced.
///
/// A crash leaves one complete generation, and the next start deletes any other. Call these steps,
/// and whatever else changes the generations, within [#withLock].
///
/// A rewrite fills the next generation with a [StoreCopy] while commits continue. This class
/// therefore also holds that copy, and the *commit lock* under which its batches and the commits
/// take turns.
final class Generations {
  private static final Logger LOG = LoggerFactory.getLogger(Generations.class);

  private final StoreLocation location;
  private final Cache<PageRef, byte[]> cache;
  private final StoreSettings settings;

  private final Lock generationLock = new ReentrantLock(/* fair= */ true);

  /// Fair, so that commits and the batches of a copy take turns.
  private final Lock commitLock = new ReentrantLock(/* fair= */ true);

  private volatile Optional<Generation> current = Optional.empty();

  /// The copy that is filling the next generation. Changed under both locks.
  private Optional<StoreCopy> copy = Optional.empty();

  /// The generation that the last switch replaced, until its readers finish. Guarded by
  /// [#generationLock].
  private Optional<Generation> previous = Optional.empty();

  private final AtomicLong copiedBytes = new AtomicLong();
  private volatile boolean isClosing;

  Generations(StoreLocation location, Cache<PageRef, byte[]> cache, StoreSettings settings) {
    this.location = location;
    this.cache = cache;
    this.settings = settings;
  }

  /// Opens the current generation, if there is one, and deletes any other.
  void open(StoreEncryption encryption) {
    current = location.openCurrent().map(engine -> open(new FailStopStore(engine), encryption));
  }

  private Generation open(WriterRegistryStore engine, StoreEncryption encryption) {
    try {
      StoreHeader header = StoreHeader.readFrom(engine);
      PageCipher cipher = header.cipher(encryption.cluster(), encryption.kek()::unwrap);
      PageStore pages = PageStore.open(engine, cipher, cache, settings);
      location.deleteOthers();
      return new Generation(header, engine, pages);
    } catch (RuntimeException | Error e) {
      ResourceStack.closeAfter(e, engine);
      throw e;
    }
  }

  Optional<Generation> current() {
    return current;
  }

  boolean isCurrent(Generation generation) {
    return current.filter(generation::equals).isPresent();
  }

  /// Creates an empty generation. If that fails, for example on a full disk, it leaves no files.
  Generation createNext(StoreHeader header, PageCipher cipher) {
    return ResourceStack.ownedBy(onFailure -> {
      onFailure.add(location::deleteOthers);
      WriterRegistryStore engine = onFailure.add(new FailStopStore(location.createNext()));
      header.writeTo(engine);
      return new Generation(header, engine, PageStore.begin(engine, cipher, cache, settings));
    });
  }

  /// Creates the next generation, as the target of a copy. Commits reach the copy from now on,
  /// until [#switchTo] or [#deleteAllButCurrent] ends it.
  StoreCopy startCopy(StoreHeader header, PageCipher cipher) {
    StoreCopy started = new StoreCopy(current.orElseThrow(), createNext(header, cipher));
    runWithCommitLock(() -> copy = Optional.of(started));
    return started;
  }

  /// The copy that is in progress. Either lock is enough to call this.
  Optional<StoreCopy> copy() {
    return copy;
  }

  /// See [LocalStore#copiedBytes].
  long copiedBytes() {
    return copiedBytes.get();
  }

  void addCopiedBytes(long bytes) {
    copiedBytes.addAndGet(bytes);
  }

  /// Makes a complete and synced generation the current one. Commits pause only for the switch in
  /// memory.
  void switchTo(Generation next) {
    try {
      location.switchToNext();
    } catch (RuntimeException | Error e) {
      Fault fault = Halts.faultOf(e);
      // Either generation may now be the current one on disk, so keep both for the next start.
      // Refusing all further steps ensures that none deletes either of them.
      isClosing = true;
      settings.onFailure().accept(fault);
      endCopy();
      closeObsolete(next, Generations::closedFault);
      throw fault;
    }
    runWithCommitLock(() -> {
      previous = current;
      current = Optional.of(next);
      copy = Optional.empty();
    });
  }

  /// Deletes a generation that could not be filled.
  void discard(Generation unfinished) {
    closeObsolete(unfinished, Generations::closedFault);
    location.deleteOthers();
  }

  /// Deletes the previous generation, and the target of any copy that is in progress.
  ///
  /// @param readerFault what the remaining readers of the previous generation fail with
  void deleteAllButCurrent(Supplier<Fault> readerFault) {
    closeAllButCurrent(readerFault);
    location.deleteOthers();
    copiedBytes.set(0);
  }

  void deleteAll(Supplier<Fault> readerFault) {
    deleteAllButCurrent(readerFault);
    current.ifPresent(it -> closeObsolete(it, readerFault));
    current = Optional.empty();
    location.deleteAll();
  }

  boolean hasPreviousReaders() {
    return previous.filter(it -> it.pages().hasReaders()).isPresent();
  }

  private void closeAllButCurrent(Supplier<Fault> readerFault) {
    endCopy();
    previous.ifPresent(generation -> {
      closeObsolete(generation, readerFault);
      cache.invalidateAll(); // Its pages may hold rows that were to be erased.
    });
    previous = Optional.empty();
  }

  private void endCopy() {
    Optional<StoreCopy> ended = copy;
    runWithCommitLock(() -> copy = Optional.empty());
    ended.ifPresent(it -> closeObsolete(it.target(), Generations::closedFault));
  }

  private static void closeObsolete(Generation generation, Supplier<Fault> readerFault) {
    try {
      generation.pages().close(readerFault);
    } catch (Fault fault) {
      LOG.warn("A copy of the store that is no longer needed did not close cleanly.", fault);
    }
  }

  /// Ends any step that is in progress, and closes all generations.
  ///
  /// @param flush runs on the current generation first, and may fail
  void close(Consumer<PageStore> flush) {
    isClosing = true;
    generationLock.lock();
    try {
      closeAllButCurrent(Generations::closedFault);
      current
          .map(Generation::pages)
          .filter(PageStore::isOpen)
          .ifPresent(pages -> flushAndClose(pages, flush));
    } finally {
      cache.invalidateAll();
      generationLock.unlock();
    }
  }

  private static void flushAndClose(PageStore pages, Consumer<PageStore> flush) {
    try {
      flush.accept(pages);
    } catch (RuntimeException | OutOfMemoryError e) {
      // If a flush has halted the member, this one is likely to fail in the same way.
      LOG.warn(
          "Cannot flush the store. The next start restores its latest changes from the log. {}",
          e instanceof Fault fault ? fault.detail() : e.toString());
    } finally {
      pages.close(Generations::closedFault);
    }
  }

  /// A long step calls this regularly, so that it does not delay [#close].
  void requireNotClosing() {
    if (isClosing) {
      throw closedFault();
    }
  }

  private static Fault closedFault() {
    return StoreError.STORE_CLOSED.fault("The node is stopping.");
  }

  /// Runs a step that no other change to the generations, and no sync, can overlap.
  <T> T withLock(Supplier<T> step) {
    generationLock.lock();
    try {
      requireNotClosing();
      return step.get();
    } finally {
      generationLock.unlock();
    }
  }

  void runWithLock(Runnable step) {
    withLock(() -> {
      step.run();
      return true;
    });
  }

  /// Runs a commit, or a step that no commit can overlap.
  void runWithCommitLock(Runnable step) {
    commitLock.lock();
    try {
      step.run();
    } finally {
      commitLock.unlock();
    }
  }
}
