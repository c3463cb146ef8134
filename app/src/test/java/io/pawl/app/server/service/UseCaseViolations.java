// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.pawl.app.replica.Replica;
import io.pawl.app.replica.jobs.Job;
import io.pawl.app.server.audit.AuditLog;
import io.pawl.app.server.audit.AuditRecord;
import io.pawl.app.server.spi.Host;
import io.pawl.app.server.state.policy.Acl;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.app.server.state.policy.Principal;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.system.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import org.bouncycastle.asn1.x500.X500Name;

/**
 * Violates every rule for use cases: it reads a file and the clock, caches, authorizes, audits, and
 * uses a library of the CLI.
 */
public final class UseCaseViolations {
  private UseCaseViolations() {}

  static long read(Path file) throws IOException {
    return Files.size(file) + System.currentTimeMillis();
  }

  static boolean authorize(Principal principal, AuditLog log, AuditRecord record) {
    log.append(record);
    return Permission.OPERATOR.isGrantedTo(principal, Acl.ROOT);
  }

  static long trustsTheWallClock(Scheduler scheduler) {
    return scheduler.millis();
  }

  static Cache<String, String> cachesByHashCode() {
    return CacheBuilder.newBuilder().build();
  }

  static String usesBouncyCastle() {
    return new X500Name("CN=n1").toString();
  }

  boolean evaluatesPolicies(Acl acl) {
    return acl.permits("sys/mounts", Capability.READ);
  }

  static Object bypassesTheGuard(Replica replica, Proposal proposal) {
    return replica.propose(proposal);
  }

  static Function<Proposal, ?> leaksTheLog(Replica replica) {
    return replica.log()::propose;
  }

  static void proposesThroughAJob(Host host, Job job) {
    host.onLeader(Duration.ZERO, job);
  }
}
