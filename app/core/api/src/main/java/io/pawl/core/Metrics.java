// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.common.base.MoreObjects;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.keys.KekMeter;
import io.pawl.core.internal.node.monitor.RingSummary;
import io.pawl.core.internal.node.monitor.Vitals;
import io.pawl.core.internal.node.monitor.WarningReport;
import io.pawl.core.internal.node.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/// A node's metrics at one moment. Immutable. This is not a record, so that a minor release can add
/// a metric without breaking a constructor.
///
/// The counters start at zero with the node, and never decrease. They continue across the node's
/// repairs, and can be read while it cannot serve.
///
/// [#rows], [#activeKeyAge], [#keyRingSize] and [#epochsLeft] describe this node's copy of the
/// database, which is measured about twice a second. They are empty while the node has no usable
/// copy: until it is first ready, during a repair, and once it has stopped.
public final class Metrics {
  private final long commits;
  private final long conflicts;
  private final long refusedRegistrations;
  private final long failedAuthentications;
  private final KekMeter.Usage kekUsage;
  private final Vitals vitals;
  private final WarningReport warningReport;
  private final Instant now;

  Metrics(RunningNode node) {
    NodeStatus status = node.status();
    this.commits = node.calls().counts().commits();
    this.conflicts = node.calls().counts().conflicts();
    this.refusedRegistrations = status.keyCounts().refusedRegistrations();
    this.failedAuthentications = status.keyCounts().failedAuthentications();
    this.kekUsage = status.kekUsage();
    this.vitals = node.vitals();
    this.warningReport = status.warnings();
    this.now = status.now();
  }

  /// Counts the transactions that were started on this node, and are known to have committed
  /// writes. Transactions that only read do not count.
  public long commits() {
    return commits;
  }

  /// Counts the runs of functions that this node has discarded, because rows that they read had
  /// changed, or because it was another transaction's turn.
  public long conflicts() {
    return conflicts;
  }

  /// The rows in all tables.
  public OptionalLong rows() {
    return vitals.rows();
  }

  /// Whether this node believes that it leads the cluster. **This is not a lock:** a paused leader
  /// still reports true for seconds after its successor has been elected.
  public boolean isLeader() {
    return vitals.isLeader();
  }

  /// When this node's latest scheduled backup began. Empty if there is none, and after a start,
  /// until the node has reached a quorum and has verified that backup.
  public Optional<Instant> lastBackup() {
    return warningReport.lastBackup();
  }

  /// When this node's certificate or that of its CA expires, whichever is first. Empty without TLS.
  public Optional<Instant> certificateExpiry() {
    return warningReport.certificateExpiry();
  }

  /// How long ago the active key for a purpose was generated. It is negative if the member that
  /// generated the key had a clock that was far enough ahead of this node's.
  public Optional<Duration> activeKeyAge(DataKey.Purpose purpose) {
    return vitals
        .ring()
        .map(ring ->
            switch (purpose) {
              case STORAGE -> ring.storageKeyCreatedAt();
              case RAFT -> ring.raftKeyCreatedAt();
            })
        .map(createdAt -> Duration.between(createdAt, now));
  }

  /// The data keys that have not been retired, including the two active ones.
  public OptionalLong keyRingSize() {
    return vitals.ring().stream().mapToLong(RingSummary::size).findAny();
  }

  /// The fewest epochs that any member has left under the active raft key. A member uses one epoch
  /// for its first write after each start. The leader rotates the key before they run out.
  public OptionalLong epochsLeft() {
    return vitals.ring().stream().mapToLong(RingSummary::epochsLeft).findAny();
  }

  /// Counts this node's requests for an epoch that the writer registry has refused, because that
  /// epoch or its slot was taken. No nonce is reused, and the node requests another epoch. A
  /// refusal can mean that a clone of this node is running.
  public long refusedRegistrations() {
    return refusedRegistrations;
  }

  /// Counts the times that this node has found a page of its store, a log entry, a snapshot or a
  /// peer's commit not to be authentic. One damaged file can count more than once. Damage that a
  /// checksum of the storage engine or the log finds first does not count.
  public long failedAuthentications() {
    return failedAuthentications;
  }

  /// Counts the calls that this node has begun in order to wrap or unwrap a key with its KEK.
  public long kekCalls() {
    return kekUsage.calls();
  }

  /// Counts the [#kekCalls] that have failed, for example because a key service was down or denied
  /// access. Finding that a key was wrapped with another KEK is no failure.
  public long kekFailures() {
    return kekUsage.failures();
  }

  /// The total duration of the [#kekCalls]. It includes the calls in progress, so it keeps growing
  /// while the KEK hangs. Divide its increase by that of the calls for the KEK's mean latency.
  public Duration kekTime() {
    return kekUsage.time();
  }

  @Override
  public String toString() {
    return MoreObjects.toStringHelper(this)
        .add("commits", commits())
        .add("conflicts", conflicts())
        .add("rows", rows())
        .add("isLeader", isLeader())
        .add("lastBackup", lastBackup())
        .add("certificateExpiry", certificateExpiry())
        .add("storageKeyAge", activeKeyAge(DataKey.Purpose.STORAGE))
        .add("raftKeyAge", activeKeyAge(DataKey.Purpose.RAFT))
        .add("keyRingSize", keyRingSize())
        .add("epochsLeft", epochsLeft())
        .add("refusedRegistrations", refusedRegistrations())
        .add("failedAuthentications", failedAuthentications())
        .add("kekCalls", kekCalls())
        .add("kekFailures", kekFailures())
        .add("kekTime", kekTime())
        .toString();
  }
}
