// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.base.Stopwatch;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.ports.support.ResourceStack;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rewrites a [LocalStore]: copies its rows to a new generation under the active storage key,
/// switches to that, and deletes the old one once its readers have finished. An engine may keep a
/// deleted page in its files for any length of time, so only deleting those files is sure to
/// destroy the page, and to free its space.
///
/// A rewrite can take long, and must block neither commits nor a snapshot from the leader. It uses
/// three locks, and takes them in this order:
///
/// 1. This object's monitor, throughout, so that only one rewrite runs at a time.
/// 2. The lock of the [Generations], for one step at a time. A snapshot can be installed between
///    two steps. That cancels the copy, and the rewrite starts over.
/// 3. The commit lock, while a batch is copied, so that batches and commits take turns.
final class Rewriter {
  private static final Logger LOG = LoggerFactory.getLogger(Rewriter.class);

  /// How long the readers of a generation that was copied may delay its deletion.
  private static final Duration READER_TIMEOUT = Duration.ofMinutes(10);

  private final Generations generations;
  private final StoreEncryption encryption;
  private final StoreSettings settings;
  private final Supplier<Optional<KeyRing>> storedRing;

  Rewriter(
      Generations generations,
      StoreEncryption encryption,
      StoreSettings settings,
      Supplier<Optional<KeyRing>> storedRing) {
    this.generations = generations;
    this.encryption = encryption;
    this.settings = settings;
    this.storedRing = storedRing;
  }

  /// An installed snapshot has replaced the generation that was being copied.
  private static final class CanceledException extends Exception {
    private static final long serialVersionUID = 1;
  }

  /// Rewrites the current generation if that is due, after any rewrite that is in progress.
  synchronized void rewrite(BiPredicate<Generation, KeyRing> isDue, RewritePacer pacer) {
    while (true) {
      deletePrevious(pacer); // An earlier rewrite may have failed before it could do this.
      Optional<Generation> source = generations.current();
      Optional<KeyRing> ring = source.flatMap(_ -> storedRing.get());
      if (ring.isEmpty() || !isDue.test(source.orElseThrow(), ring.get())) {
        return;
      }
      try {
        rewriteOnce(source.orElseThrow(), ring.get(), pacer);
        return;
      } catch (CanceledException _) {
        // Start over, because the snapshot may have brought another key ring.
      }
    }
  }

  private void rewriteOnce(Generation source, KeyRing ring, RewritePacer pacer)
      throws CanceledException {
    StoreHeader header = StoreHeader.generate(ring, encryption.entropy());
    PageCipher cipher = header.cipher(encryption.cluster(), encryption.kek()::unwrap);
    pacer.beforeBatch();
    LOG.info("Rewriting the store under key {}.", header.key());
    Stopwatch elapsed = Stopwatch.createStarted();
    Optional<StoreCopy> copy =
        generations.withLock(() ->
            generations.isCurrent(source)
                ? Optional.of(generations.startCopy(header, cipher))
                : Optional.empty());
    copyAndSwitch(copy.orElseThrow(CanceledException::new), pacer);
    deletePrevious(pacer);
    LOG.info("Rewrote the store in {}.", elapsed);
  }

  /// Deletes the copy's target if the copy fails.
  private void copyAndSwitch(StoreCopy copy, RewritePacer pacer) throws CanceledException {
    try {
      for (int batch = 1; !copy.hasCopiedAll(); batch++) {
        boolean shouldFlush = batch % StoreSizes.BATCHES_PER_FLUSH == 0;
        runStep(copy, () -> copyBatch(copy, shouldFlush));
        pacer.beforeBatch();
      }
      runStep(copy, () -> switchToTarget(copy));
    } catch (RuntimeException | Error e) {
      ResourceStack.closeAfter(e, () -> runIfInProgress(copy, this::deleteOthers));
      throw e;
    }
  }

  private void runStep(StoreCopy copy, Runnable step) throws CanceledException {
    if (!runIfInProgress(copy, step)) {
      throw new CanceledException();
    }
  }

  /// Runs a step under the lock of the generations. Returns false instead if the copy has ended.
  @CanIgnoreReturnValue
  private boolean runIfInProgress(StoreCopy copy, Runnable step) {
    return generations.withLock(() -> {
      boolean isInProgress = generations.copy().equals(Optional.of(copy));
      if (isInProgress) {
        step.run();
      }
      return isInProgress;
    });
  }

  private void copyBatch(StoreCopy copy, boolean shouldFlush) {
    copy.requireNoFailure();
    generations.runWithCommitLock(
        () -> generations.addCopiedBytes(copy.copyBatch(settings.sizes().stepBytes())));
    if (shouldFlush) {
      copy.target().pages().flush(generations::requireNotClosing);
    }
  }

  /// Syncs the target, and makes it current. This holds the lock of the generations, so no
  /// [LocalStore#sync] can come between the two. Every commit that was reported as durable is
  /// therefore durable in the target too.
  private void switchToTarget(StoreCopy copy) {
    copy.requireNoFailure();
    copy.target().pages().complete(generations::requireNotClosing);
    generations.switchTo(copy.target());
  }

  /// Deletes the previous generation once its readers have finished, or have run out of time.
  private void deletePrevious(RewritePacer pacer) {
    long start = settings.nanoClock().getAsLong();
    if (hasOldReaders()) {
      LOG.info("Waiting for the reads, snapshots and backups that still use the old store.");
    }
    while (hasOldReaders()) {
      if (settings.nanoClock().getAsLong() - start >= READER_TIMEOUT.toNanos()) {
        long minutes = READER_TIMEOUT.toMinutes();
        LOG.warn("Ending the reads that have used the old store for {} minutes.", minutes);
        break;
      }
      pacer.awaitReaders();
    }
    generations.runWithLock(this::deleteOthers);
  }

  private boolean hasOldReaders() {
    return generations.withLock(generations::hasPreviousReaders);
  }

  /// Deletes every generation but the current one, and fails any read that still uses one.
  private void deleteOthers() {
    generations.deleteAllButCurrent(() ->
        CoreError.READ_EXPIRED.fault(
            "The read was still running %s minutes after the store was rewritten.",
            READER_TIMEOUT.toMinutes()));
  }
}
