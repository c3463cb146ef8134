// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.restore;

import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.secrets.server.state.restore.Restore;
import io.pawl.secrets.server.state.restore.RestoreChange;
import io.pawl.secrets.server.state.restore.RestoreChange.Action;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finishes a restore whose outcome is decided, and abandons one that makes no progress. */
public final class RestoreJob implements Job {
  /** Also the longest that writes stay frozen after the operator's client has gone. */
  public static final Duration MAX_IDLE = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(RestoreJob.class);

  private final LongSupplier nanos;

  /** The revision of the latest step that this member has seen as the leader, and when. */
  private volatile long lastStep;

  private volatile long lastStepNanos;

  public RestoreJob(LongSupplier nanos) {
    this.nanos = nanos;
  }

  @Override
  public boolean pauses() {
    return false;
  }

  @Override
  public Stream<Step> plan(State state, long now) {
    return Job.proposeEach(() -> RestoreTable.current(state).flatMap(this::next));
  }

  private Optional<Command> next(Restore restore) {
    if (restore.phase().isDecided()) {
      return Optional.of(new RestoreChange.Step(restore.id(), Action.ADVANCE));
    }
    if (restore.updatedAt() != lastStep) {
      lastStep = restore.updatedAt();
      lastStepNanos = nanos.getAsLong();
    }
    if (nanos.getAsLong() - lastStepNanos < MAX_IDLE.toNanos()) {
      return Optional.empty();
    }
    LOG.warn(
        "Abandoning restore {}, which has made no progress for {} seconds. The data is unchanged.",
        restore.id(),
        MAX_IDLE.toSeconds());
    return Optional.of(new RestoreChange.Step(restore.id(), Action.ABANDON));
  }
}
