// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.domain.machine.Command;
import io.pawl.ports.system.Scheduler;
import io.pawl.secrets.server.audit.AuditLog;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.http.v1.RouteViolations;
import io.pawl.secrets.server.spi.Host;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Violates every rule for use cases. */
interface UseCaseViolations {
  RouteViolations route();

  default long readsAFileAndTheClock(Path file) throws IOException {
    return Files.size(file) + System.currentTimeMillis();
  }

  default void sleeps() throws InterruptedException {
    Thread.sleep(1);
  }

  default long trustsTheWallClock(Scheduler scheduler) {
    return scheduler.millis();
  }

  default boolean auditsAndAuthorizes(Principal principal, AuditLog log, AuditRecord record) {
    log.append(record);
    return Permission.OPERATOR.isGrantedTo(principal, Acl.ROOT);
  }

  default boolean evaluatesPolicies(Acl acl) {
    return acl.permits("sys/mounts", Capability.READ);
  }

  default Object bypassesTheGuard(Replica replica, Command command) {
    return replica.consensus().proposeOwn(command);
  }

  default void proposesThroughAJob(Host host, Job job) {
    host.onLeader(Duration.ZERO, job);
  }
}
