// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.system.Scheduler;
import io.pawl.secrets.server.audit.AuditLog;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.spi.Host;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Principal;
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
