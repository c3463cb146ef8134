// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.Command;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.ports.Entropy;
import io.pawl.ports.ReplicatedLog;
import io.pawl.ports.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what is no longer valid, one bounded batch at a time. Nothing depends on when it runs,
 * because apply checks every item again, and requests ignore the ones that are still there.
 */
public final class Sweeper {
  private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);

  private final ReplicatedLog log;
  private final OrderedBytes rows;
  private final Scheduler scheduler;
  private final Entropy entropy;
  private final SingleFlight<Void> running = new SingleFlight<>();

  public Sweeper(ReplicatedLog log, OrderedBytes rows, Scheduler scheduler, Entropy entropy) {
    this.log = log;
    this.rows = rows;
    this.scheduler = scheduler;
    this.entropy = entropy;
  }

  /** Sweeps until nothing is left, if this member leads. Call it periodically. */
  public void start() {
    var unused = running.run(() -> sweep().exceptionally(Sweeper::postpone));
  }

  private static Void postpone(Throwable failure) {
    LOG.debug("A sweep failed, and will be retried.", failure);
    return null;
  }

  private CompletableFuture<Void> sweep() {
    return scheduler
        .blocking(this::next)
        .thenCompose(
            batch ->
                batch.isEmpty()
                    ? completedFuture(null)
                    : log.propose(batch.get())
                        .thenApply(Result::orThrow)
                        .thenCompose(done -> sweep()));
  }

  private Optional<Proposal> next() {
    if (!log.status().role().equals("leader")) {
      return Optional.empty();
    }
    State state = new State(rows);
    // Mounts come first, because their sweeps are the only ones that a full disk does not stop.
    return Optional.<Command>empty()
        .or(state.mounts()::nextSweep)
        .or(() -> state.tokens().nextSweep(scheduler.millis()).map(Command.ChangeTokens::new))
        .or(() -> state.secretIds().nextSweep(scheduler.millis()).map(Command.ChangeSecretIds::new))
        .map(command -> new Proposal(entropy.requestId(state.revision()), command));
  }
}
