// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.replica.jobs.SingleFlight;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.store.RewritableStore;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.keyring.KeyTable;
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
final class StoreErasure {
  /** How often to call {@link #tick}. */
  static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(StoreErasure.class);

  /** Long, because an attempt that runs out of disk space has written most of a copy. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(15);

  private final NodeResources node;
  private final MemberIdentity member;
  private final RewritableStore store;
  private final Consumer<Fault> onCorruption;
  private final SingleFlight<Void> background = new SingleFlight<>();

  private volatile Optional<KeyProgress> previous = Optional.empty();

  /** The keys, and how far re-encryption has come. */
  private record KeyProgress(KeyRing ring, long leftToReencrypt) {}

  StoreErasure(
      NodeResources node,
      MemberIdentity member,
      RewritableStore store,
      Consumer<Fault> onCorruption) {
    this.node = node;
    this.member = member;
    this.store = store;
    this.onCorruption = onCorruption;
  }

  /**
   * Blocks until no earlier key ring is left in the data directory, apart from the log and the
   * snapshots.
   *
   * @throws Fault if that is impossible
   */
  void erase() {
    rewrite();
    List<Path> others = node.directory().membersOtherThan(member);
    if (!others.isEmpty()) {
      throw ClusterError.COMPACTION_INCOMPLETE.fault(
          "This data directory contains another member's files, which may hold old keys. Delete or move them: %s.",
          others);
    }
  }

  private void rewrite() {
    try {
      store.rewriteIfOutdated(this::requireSpace);
    } catch (Fault fault) {
      if (fault.sentinel() == StoreError.STORE_CORRUPTED) {
        onCorruption.accept(fault);
      }
      throw fault;
    }
  }

  private void requireSpace() {
    DiskSpace space = node.settings().diskSpace();
    if (space.free() < space.margin()) {
      throw StoreError.DISK_SPACE_LOW.fault(
          "A copy of the store does not fit, because %s bytes must stay free.", space.margin());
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
