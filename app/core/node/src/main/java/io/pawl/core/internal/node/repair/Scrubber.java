// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.repair;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.RateLimiter;
import io.pawl.core.internal.node.lifecycle.Damage;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.LogMaintenance;
import io.pawl.ports.support.Halts;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ThreadOwner;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rereads a running member's store, log and snapshot, so that damage is repaired while the other
/// copies are intact, rather than found when they are needed.
public final class Scrubber implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
  private static final int BYTES_PER_SECOND = 16 << 20;
  private static final int STEP_BYTES = 1 << 20;

  /// Added to each page or entry for rate limiting, because small ones cost CPU time, not I/O.
  private static final int OVERHEAD_BYTES = 256;

  private final String member;
  private final LocalStore store;
  private final LogMaintenance log;
  private final Consumer<Fault> onMemberFailure;
  private final RateLimiter limiter = RateLimiter.create(BYTES_PER_SECOND);

  private final ResourceStack repetition = new ResourceStack();
  private volatile boolean isClosed;

  /// @param member the ID of the member, for the log
  /// @param onMemberFailure starts the repair, or halts the node after an [Error], without blocking
  public Scrubber(
      String member, LocalStore store, LogMaintenance log, Consumer<Fault> onMemberFailure) {
    this.member = member;
    this.store = store;
    this.log = log;
    this.onMemberFailure = onMemberFailure;
  }

  /// Schedules scrubs. The first starts at once, because startup reads no page of the store.
  ///
  /// @param thread must serve nothing else, because a scrub can take minutes
  public void start(ThreadOwner threads, Executor thread, Duration interval) {
    repetition.add(threads.repeat(thread, Duration.ZERO, interval, this::scrub));
  }

  private void scrub() {
    Stopwatch elapsed = Stopwatch.createStarted();
    try {
      store.scrub(this::pace);
      log.scrub(this::pace);
      LOG.info(
          "Scrubbed the store, the log and the snapshot of {} in {}. All are intact.",
          member,
          elapsed);
    } catch (RuntimeException e) {
      onFailure(e);
    } catch (Error e) {
      onMemberFailure.accept(Halts.faultOf(e));
    }
  }

  /// Throttles the scrub, in short steps so that it does not delay a shutdown.
  private void pace(int bytes) {
    for (long left = (long) bytes + OVERHEAD_BYTES; left > 0; left -= STEP_BYTES) {
      if (isClosed) {
        throw new CancellationException();
      }
      limiter.acquire((int) Math.min(left, STEP_BYTES));
    }
  }

  private void onFailure(RuntimeException failure) {
    if (isClosed) {
      return; // The member is stopping, and its files may be in any state.
    }
    if (failure instanceof Fault fault && Damage.isDamage(fault)) {
      LOG.warn(
          "The scrub found damage in {}. Check the disk. {}: {}",
          member,
          fault.sentinel(),
          fault.detail());
      onMemberFailure.accept(fault);
    } else {
      LOG.warn("The scrub could not read all files of {}. Check the disk.", member, failure);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    repetition.close();
  }
}
