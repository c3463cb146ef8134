// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.math.LongMath;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.replica.jobs.SingleFlight;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.keys.StoreEraser;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.State;
import io.pawl.ports.peers.DiskSpace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites a member's store after the key ring has changed, either on request or in the background
 * (ADR 0107).
 */
final class StoreErasure implements StoreEraser {
  /** How often to call {@link #tick}. */
  static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(StoreErasure.class);

  /** Long, because an attempt that runs out of disk space has written most of a copy. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(15);

  private final NodeResources node;
  private final MemberIdentity member;
  private final LocalStore store;
  private final Consumer<Fault> onCorruption;
  private final SingleFlight<Void> background = new SingleFlight<>();

  private volatile Optional<KeyProgress> previous = Optional.empty();

  /** The keys, and how far re-encryption has come. */
  private record KeyProgress(KeyRing ring, long leftToReencrypt) {}

  StoreErasure(
      NodeResources node, MemberIdentity member, LocalStore store, Consumer<Fault> onCorruption) {
    this.node = node;
    this.member = member;
    this.store = store;
    this.onCorruption = onCorruption;
  }

  /**
   * Asks for twice the size of the store. Re-encryption writes every row to the log and to the
   * store again, and the erasure then needs a snapshot and a copy.
   */
  @Override
  public void check() {
    requireSpace(2 * node.directory().filesOf(member).storeBytes());
    store.requireHeapForCopy();
    requireNoOtherData();
  }

  @Override
  public void erase() {
    try {
      rewrite();
      node.directory().deleteStagedBackups();
      requireNoOtherData();
    } catch (RuntimeException e) {
      // The caller may be another member, which receives only a summary.
      LOG.warn("Cannot erase the old keys from this member's files.", e);
      throw e;
    }
  }

  private void requireNoOtherData() {
    List<Path> others = node.directory().dataNotUsedBy(member);
    if (!others.isEmpty()) {
      throw ClusterError.COMPACTION_INCOMPLETE.fault(
          "This data directory contains the files of another member or storage engine, which may hold old keys. Delete or move them: %s.",
          others);
    }
  }

  private void rewrite() {
    try {
      store.rewriteIfOutdated(() -> requireSpace(0));
    } catch (Fault fault) {
      if (fault.sentinel() == StoreError.STORE_CORRUPTED) {
        onCorruption.accept(fault);
      }
      throw fault;
    }
  }

  /** Leaves a margin above the reserve, so that the cluster keeps accepting writes. */
  private void requireSpace(long bytes) {
    DiskSpace space = node.settings().diskSpace();
    if (space.free() - bytes < space.margin()) {
      throw StoreError.DISK_SPACE_LOW.fault(
          "A copy of the store does not fit. The disk has %s bytes free, but needs at least %s.",
          space.free(), LongMath.saturatedAdd(bytes, space.margin()));
    }
  }

  /** Starts a rewrite in the background, if one is due. */
  void tick() {
    var unused =
        background.run(
            () ->
                node.scheduler()
                    .blocking(this::rewriteOnceSettled)
                    .thenAccept(hasRewritten -> {})
                    .exceptionallyCompose(this::postpone));
  }

  /**
   * Waits until the keys have not changed for a whole interval. A rotation is often followed by
   * another and by re-encryption, and a single rewrite covers them all.
   */
  private boolean rewriteOnceSettled() {
    State state = node.catalog().state(store);
    Optional<KeyProgress> current =
        KeyTable.ring(state)
            .filter(ring -> ring.kek().isPresent() && store.isOutdated())
            .map(ring -> new KeyProgress(ring, KeyTable.ciphertextsUnderOldKeys(state)));
    boolean isDue = current.isPresent() && current.equals(previous);
    previous = current;
    if (isDue) {
      rewrite();
    }
    return isDue;
  }

  private CompletableFuture<Void> postpone(Throwable failure) {
    Throwable cause = Threads.causeOf(failure);
    if (cause instanceof Fault fault && fault.sentinel() == StoreError.STORE_CLOSED) {
      return completedFuture(null);
    }
    LOG.warn(
        "Cannot replace the store key. The node will retry in {} minutes.",
        RETRY_DELAY.toMinutes(),
        cause);
    return node.scheduler().after(RETRY_DELAY);
  }
}
