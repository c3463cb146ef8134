// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.MemberStatus.Warning;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a node's current warnings, and logs each when it appears and when it ends. Thread-safe.
public final class NodeWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(NodeWarnings.class);

  private final WarningRules rules;
  private volatile WarningReport latest =
      new WarningReport(List.of(), Optional.empty(), Optional.empty());

  public NodeWarnings(Instant startedAt) {
    this.rules = new WarningRules(startedAt);
  }

  /// Replaces the warnings with those of a new observation.
  ///
  /// @param cluster empty while no member is serving
  public synchronized void update(NodeCondition node, Optional<ClusterObservation> cluster) {
    List<Warning> before = latest.warnings();
    List<Warning> now = rules.evaluate(node, cluster);
    latest =
        new WarningReport(
            now,
            node.backups().flatMap(MemberStatus.Backups::lastSuccess),
            node.certificate().map(MemberStatus.Certificate::expiry));
    // A warning has not ended if only its message has changed.
    onlyIn(before, now)
        .filter(ended -> now.stream().noneMatch(it -> it.kind().equals(ended.kind())))
        .forEach(it -> LOG.info("The warning {} has ended.", it.kind()));
    onlyIn(now, before).forEach(it -> LOG.warn("Warning {}: {}", it.kind(), it.message()));
  }

  /// Returns the warnings that `others` lacks. Omits those about absent members, which
  /// [ClusterChanges] logs.
  private static Stream<Warning> onlyIn(List<Warning> warnings, List<Warning> others) {
    return warnings.stream()
        .filter(it -> !others.contains(it) && !WarningKind.MEMBER_UNREACHABLE.isKindOf(it));
  }

  /// Never blocks.
  public WarningReport latest() {
    return latest;
  }
}
