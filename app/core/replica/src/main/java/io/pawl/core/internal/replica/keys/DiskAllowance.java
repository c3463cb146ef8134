// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the leader's re-encryption within every member's {@link DiskBudget}. Each survey of the
 * members allows only a fraction of the smallest spare space, so surveys become more frequent as a
 * disk fills up. Thread-safe.
 */
public final class DiskAllowance {
  /** A byte in the log is also written to the store, and counts several times in the budget. */
  private static final int COST_PER_BYTE = 16;

  /** Other writers can fill a disk too. */
  private static final long MAX_BYTES_PER_SURVEY = 4 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(DiskAllowance.class);

  private final ClusterView cluster;

  /** By member ID. A member that stops responding keeps its last budget until it is removed. */
  @GuardedBy("this")
  private final Map<String, DiskBudget> budgets = new TreeMap<>();

  private final AtomicLong bytesLeft = new AtomicLong();

  public DiskAllowance(ClusterView cluster) {
    this.cluster = cluster;
  }

  /** Completes if this command may be proposed, and otherwise fails with {@code DISK_SPACE_LOW}. */
  CompletableFuture<Void> admit(Command command) {
    ByteWriter encoded = new ByteWriter();
    command.writeTo(encoded);
    return bytesLeft.addAndGet(-encoded.toBytes().length()) >= 0
        ? completedFuture(null)
        : cluster.memberStatuses().thenAccept(this::renew);
  }

  /** Makes the next command wait for a survey, because the last one may be old. */
  void expire() {
    bytesLeft.set(0);
  }

  private synchronized void renew(List<Report> survey) {
    budgets.keySet().retainAll(survey.stream().map(report -> report.member().id()).toList());
    for (Report report : survey) {
      String id = report.member().id();
      DiskBudget last = budgets.get(id);
      if (report.status().isPresent()) {
        budgets.put(id, DiskBudget.of(report.status().get()));
      } else if (last != null && last.spareBytes() < 0) {
        LOG.warn("{} It no longer responds. Restart it, or remove it.", last.describeShortage());
      }
    }
    budgets.values().forEach(DiskBudget::require);
    long spare = budgets.values().stream().mapToLong(DiskBudget::spareBytes).min().orElse(0);
    bytesLeft.set(Math.min(spare / COST_PER_BYTE, MAX_BYTES_PER_SURVEY));
  }
}
