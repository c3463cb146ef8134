// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.background;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Throwables;
import io.pawl.app.server.pipeline.Environment;
import io.pawl.app.server.service.cluster.SingleFlight;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind.Retry;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.ReplicatedLog;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a job while this member is the leader. Steps run one at a time, so a client's write never
 * queues behind more than one of them.
 */
public final class LeaderLoop {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderLoop.class);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  /** Failures that any election or rotation can cause. */
  private static final Set<Retry> ROUTINE = Set.of(Retry.IMMEDIATELY, Retry.SHORTLY);

  private final Job job;
  private final Environment environment;
  private final ReplicatedLog log;
  private final SingleFlight<Void> running = new SingleFlight<>();

  public LeaderLoop(Job job, Environment environment) {
    this.job = job;
    this.environment = environment;
    this.log = environment.log().orElseThrow();
  }

  /** Plans the job and runs it to completion, unless it is running. Call this periodically. */
  public void start() {
    if (isLeader()) {
      var unused =
          running.run(
              () ->
                  environment
                      .scheduler()
                      .blocking(this::plan)
                      .thenCompose(this::run)
                      .exceptionallyCompose(this::postpone));
    }
  }

  private Iterator<Job.Step> plan() {
    return job.mayRunIn(environment)
        ? job.plan(environment.state(), environment.clock().millis()).iterator()
        : Collections.emptyIterator();
  }

  private CompletableFuture<Void> run(Iterator<Job.Step> steps) {
    return environment.scheduler().blocking(() -> runNext(steps)).thenCompose(rest -> rest);
  }

  private CompletableFuture<Void> runNext(Iterator<Job.Step> steps) {
    if (isLeader() && job.mayRunIn(environment) && steps.hasNext()) {
      return steps.next().run(this::propose).thenCompose(done -> run(steps));
    }
    return completedFuture(null);
  }

  private boolean isLeader() {
    return log.status().role() == MemberRole.LEADER;
  }

  private CompletableFuture<Result> propose(Command command) {
    long revision = environment.state().revision();
    return environment.propose(new Proposal(environment.entropy().requestId(revision), command));
  }

  private CompletableFuture<Void> postpone(Throwable failure) {
    Throwable cause = Throwables.getRootCause(failure);
    boolean isRoutine =
        cause instanceof Fault fault && ROUTINE.contains(fault.sentinel().kind().retry());
    if (!isRoutine) {
      LOG.warn("{} failed, and will be retried.", job.getClass().getSimpleName(), failure);
    }
    return environment.scheduler().after(RETRY_DELAY);
  }
}
