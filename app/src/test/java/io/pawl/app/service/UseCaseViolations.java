// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.pawl.domain.access.Acl;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Permission;
import io.pawl.domain.access.Principal;
import io.pawl.ports.AuditLog;
import io.pawl.ports.AuditRecord;
import io.pawl.ports.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Violates every rule for use cases: it reads a file and the clock, caches, authorizes and audits.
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

  boolean evaluatesPolicies(Acl acl) {
    return acl.permits("sys/mounts", Capability.READ);
  }
}
