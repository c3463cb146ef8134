// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.infra;

import io.pawl.ports.AuditRecord;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds what rejected requests add to the audit log in one interval. Each principal has an
 * allowance for individual records. The rest, and all unauthenticated requests, are only counted.
 * Not thread-safe.
 */
final class Rejections {
  static final int ALLOWANCE_BYTES = 64 << 10;

  /** Once there are this many summaries, further addresses share one per principal and outcome. */
  static final int MAX_SUMMARIES_BY_ADDRESS = 32;

  private static final String OTHER_ADDRESSES = "*";

  private final Map<String, Long> bytesByPrincipal = new HashMap<>();
  private final Map<Source, Long> counts = new LinkedHashMap<>();

  private record Source(String principal, String address, String outcome) {
    AuditRecord summary(Instant now, long count) {
      return AuditRecord.of(now, principal, address, "audit.summary", outcome).times(count);
    }
  }

  /** Returns true if a record of this size should be written. Otherwise, counts it. */
  boolean admit(AuditRecord record, long bytes) {
    String principal = record.principal();
    if (!principal.isEmpty()
        && bytesByPrincipal.merge(principal, bytes, Long::sum) <= ALLOWANCE_BYTES) {
      return true;
    }
    Source source = new Source(principal, record.address(), record.outcome());
    if (counts.size() >= MAX_SUMMARIES_BY_ADDRESS && !counts.containsKey(source)) {
      source = new Source(principal, OTHER_ADDRESSES, record.outcome());
    }
    counts.merge(source, 1L, Long::sum);
    return false;
  }

  List<AuditRecord> summaries(Instant now) {
    return counts.entrySet().stream()
        .map(counted -> counted.getKey().summary(now, counted.getValue()))
        .toList();
  }
}
