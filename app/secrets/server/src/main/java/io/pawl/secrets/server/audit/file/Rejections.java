// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import io.pawl.secrets.server.audit.AuditRecord;
import java.time.Instant;
import java.util.Comparator;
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

  private record Source(String principal, String address, String outcome)
      implements Comparable<Source> {
    private static final Comparator<Source> ORDER =
        Comparator.comparing(Source::principal)
            .thenComparing(Source::address)
            .thenComparing(Source::outcome);

    /** Lets the map search sources whose hash codes collide in logarithmic time. */
    @Override
    public int compareTo(Source other) {
      return ORDER.compare(this, other);
    }

    AuditRecord summary(Instant now, long count) {
      return AuditRecord.of(now, principal, address, "audit.summary", outcome).times(count);
    }
  }

  /** Charges a record to its principal's allowance, and returns whether it fits. */
  boolean admit(AuditRecord record, long bytes) {
    String principal = record.principal();
    return !principal.isEmpty()
        && bytesByPrincipal.merge(principal, bytes, Long::sum) <= ALLOWANCE_BYTES;
  }

  /** Counts a request that gets no record of its own. */
  void count(AuditRecord record) {
    count(new Source(record.principal(), record.address(), record.outcome()), 1);
  }

  /** Adds the counts of an earlier interval whose summaries could not be written. */
  void addCounts(Rejections earlier) {
    earlier.counts.forEach(this::count);
  }

  private void count(Source source, long requests) {
    boolean hasRoom = counts.size() < MAX_SUMMARIES_BY_ADDRESS || counts.containsKey(source);
    counts.merge(
        hasRoom ? source : new Source(source.principal(), OTHER_ADDRESSES, source.outcome()),
        requests,
        Long::sum);
  }

  List<AuditRecord> summaries(Instant now) {
    return counts.entrySet().stream()
        .map(counted -> counted.getKey().summary(now, counted.getValue()))
        .toList();
  }
}
