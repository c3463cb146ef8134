// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetrics;
import org.apache.ratis.protocol.RaftGroupMemberId;

/**
 * Counts entries in Ratis' metrics registry, which the application's operators already monitor.
 *
 * <pre>
 * ratis.sealed_log.MEMBER.sealed.key-ID   entries encrypted by this member as leader
 * ratis.sealed_log.MEMBER.opened.key-ID   entries decrypted and applied
 * ratis.sealed_log.MEMBER.plain           entries applied that are plaintext in the log
 * </pre>
 */
final class SealedLogMeters extends RatisMetrics {
  private final Map<Long, LongCounter> sealed = new ConcurrentHashMap<>();
  private final Map<Long, LongCounter> opened = new ConcurrentHashMap<>();
  private final LongCounter plain = getRegistry().counter("plain");

  SealedLogMeters(RaftGroupMemberId member) {
    super(
        create(
            new MetricRegistryInfo(
                member.toString(),
                RATIS_APPLICATION_NAME_METRICS,
                "sealed_log",
                "Log entries encrypted by Pawl")));
  }

  void sealed(long keyId) {
    sealed.computeIfAbsent(keyId, id -> getRegistry().counter("sealed.key-" + id)).inc();
  }

  void opened(long keyId) {
    opened.computeIfAbsent(keyId, id -> getRegistry().counter("opened.key-" + id)).inc();
  }

  void plain() {
    plain.inc();
  }
}
