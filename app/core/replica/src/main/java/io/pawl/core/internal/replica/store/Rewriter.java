// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.base.Stopwatch;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.ports.support.ResourceStack;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rewrites a [LocalStore]: copies its rows to a new generation under the active storage key,
/// switches to that, and deletes the old one once its readers have finished. An engine may keep a
/// deleted page in its files for any length of time, so only deleting those files is sure to
/// destroy the page, and to free its space.
///
/// A rewrite holds the lock of the [Generations] for only one step at a time. A snapshot can
/// therefore be installed between two steps. That cancels the copy, and the rewrite starts over.
final class Rewriter {
  private static final Logger LOG = LoggerFactory.getLogger(Rewriter.class);

  /// How long the readers of a generation that was copied may delay its deletion.
  private static final Duration READER_TIMEOUT = Duration.ofMinutes(10);

  private final Generations generations;
  private final StoreEncryption encryption;
  private final StoreSettings settings;

  Rewriter(Generations generations, StoreEncryption encryption, StoreSettings settings) {
    this.generations = generations;
    this.encryption = encryption;
    this.settings = settings;
  }

  /// Rewrites the current generation if that is due, after any rewrite that is in progress.
  ///
  /// @param ringIfDue returns the current key ring if a generation must be rewritten
  synchronized void rewrite(Function<Generation, Optional<KeyRing>> ringIfDue, RewritePacer pacer) {
    while (true) {
      deletePrevious(pacer); // An earlier rewrite may have failed before it could do this.
      Optional<Generation> source = generations.current();
      Optional<KeyRing> ring = source.flatMap(ringIfDue);
      if (ring.isEmpty() || tryRewrite(source.orElseThrow(), ring.get(), pacer)) {
        return;
      }
    }
  }

  /// Returns false if an installation has replaced the source, whose ring may then be stale.
  private boolean tryRewrite(Generation source, KeyRing ring, RewritePacer pacer) {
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
    if (copy.isEmpty() || !copyAndSwitch(copy.get(), pacer)) {
      return false;
    }
    deletePrevious(pacer);
    LOG.info("Rewrote the store in {}.", elapsed);
    return true;
  }

  /// Returns false if the copy was canceled. Deletes its target if it fails.
  private boolean copyAndSwitch(StoreCopy copy, RewritePacer pacer) {
    try {
      for (int batch = 1; !copy.hasCopiedAll(); batch++) {
        boolean flushes = batch % StoreSizes.BATCHES_PER_FLUSH == 0;
        if (!unlessCanceled(copy, () -> copyBatch(copy, flushes))) {
          return false;
        }
        pacer.beforeBatch();
      }
      return unlessCanceled(copy, () -> switchToTarget(copy));
    } catch (RuntimeException | Error e) {
      ResourceStack.closeAfter(e, () -> unlessCanceled(copy, this::deleteOthers));
      throw e;
    }
  }

  /// Runs a step under the lock. Returns false instead if the copy is no longer in progress.
  @CanIgnoreReturnValue
  private boolean unlessCanceled(StoreCopy copy, Runnable step) {
    return generations.withLock(() -> {
      boolean isInProgress = generations.copy().equals(Optional.of(copy));
      if (isInProgress) {
        step.run();
      }
      return isInProgress;
    });
  }

  private void copyBatch(StoreCopy copy, boolean flushes) {
    copy.requireNoFailure();
    generations.runWithCommitLock(
        () -> generations.copiedBytes().addAndGet(copy.copyBatch(settings.sizes().stepBytes())));
    if (flushes) {
      copy.target().pages().flush(generations::requireNotClosing);
    }
  }

  /// No [LocalStore#sync] can intervene, so the target has all that was reported as durable.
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
