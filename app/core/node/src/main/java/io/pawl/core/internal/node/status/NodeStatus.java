// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.status;

import io.pawl.core.internal.node.backup.ScheduledBackups;
import io.pawl.core.internal.node.capacity.Headroom;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.keys.KekMeter;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.lifecycle.Suspension;
import io.pawl.core.internal.node.monitor.ClusterObservation;
import io.pawl.core.internal.node.monitor.NodeCondition;
import io.pawl.core.internal.node.monitor.NodeWarnings;
import io.pawl.core.internal.node.monitor.ReadinessProblem;
import io.pawl.core.internal.node.monitor.ReadinessProblem.Kind;
import io.pawl.core.internal.node.monitor.WarningReport;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.protocol.tls.MemberCredentials;
import io.pawl.core.internal.replica.keys.KeyCounts;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.MemberStatus;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Gathers what a node reports about itself: the [MemberStatus] for its peers, its warnings, the
/// figures for its metrics, and the readiness problems of the node as a whole. It outlives the
/// node's members, so it can report while none is running. Thread-safe.
public final class NodeStatus {
  private final NodeSettings settings;
  private final DataDirectory directory;
  private final Kek kek;
  private final KekMeter kekMeter;
  private final Optional<MemberCredentials> credentials;
  private final PeerClient peers;
  private final Optional<ScheduledBackups> backups;
  private final NodeWarnings warnings;
  private final KeyCounts keyCounts = new KeyCounts();
  private volatile boolean isShuttingDown;

  public NodeStatus(
      NodeSettings settings,
      DataDirectory directory,
      Kek kek,
      KekMeter kekMeter,
      Optional<MemberCredentials> credentials,
      PeerClient peers,
      Optional<ScheduledBackups> backups) {
    this.settings = settings;
    this.directory = directory;
    this.kek = kek;
    this.kekMeter = kekMeter;
    this.credentials = credentials;
    this.peers = peers;
    this.backups = backups;
    this.warnings = new NodeWarnings(settings.wallClock().instant());
  }

  /// From now on, this node is not ready, and must not lead.
  public void announceShutdown() {
    isShuttingDown = true;
  }

  /// Returns a problem once [#announceShutdown] has been called.
  public Optional<ReadinessProblem> shutdown() {
    return isShuttingDown
        ? Optional.of(Kind.SHUTTING_DOWN.because("This member is shutting down."))
        : Optional.empty();
  }

  /// Why this node's certificate cannot be used at the moment. Always empty without TLS.
  public Optional<ReadinessProblem> certificateProblem() {
    return credentials.flatMap(it -> it.members().problemAt(now())).map(Kind.CERTIFICATE::because);
  }

  public MemberStatus ofSuspended(Suspension member) {
    LogPosition last = member.log().last();
    return ofMember(
        member.identity(),
        new ReplicatedLog.Status(
            member.role(), last.term(), /* applied= */ 0, /* committed= */ 0, last),
        /* leader= */ Optional.empty(),
        /* revision= */ 0,
        /* writesRefused= */ Optional.empty(),
        directory.version().get(),
        Optional.of(shutdown().map(ReadinessProblem::message).orElseGet(() -> member.explain())),
        new Headroom(settings.diskSpace(), /* nextSnapshotBytes= */ 0));
  }

  /// Returns the status that this node reports for a member, running or suspended.
  public MemberStatus ofMember(
      MemberIdentity member,
      ReplicatedLog.Status log,
      Optional<String> leader,
      long revision,
      Optional<String> writesRefused,
      ClusterVersion clusterVersion,
      Optional<String> notReadyReason,
      Headroom headroom) {
    return new MemberStatus(
        settings.self(member.id()),
        member.clusterId(),
        log,
        leader,
        revision,
        settings.engine().name(),
        new MemberStatus.Versions(settings.release(), ClusterVersion.SUPPORTED, clusterVersion),
        kek.kind(),
        kekIds(),
        notReadyReason,
        certificate(),
        headroom.disk(),
        writesRefused,
        warnings.latest().warnings(),
        member.origin(),
        backups.map(ScheduledBackups::status),
        headroom.nextSnapshotBytes());
  }

  /// Never blocks.
  public WarningReport warnings() {
    return warnings.latest();
  }

  /// The counts that all of this node's members add to.
  public KeyCounts keyCounts() {
    return keyCounts;
  }

  /// Never blocks.
  public KekMeter.Usage kekUsage() {
    return kekMeter.usage();
  }

  public Instant now() {
    return settings.wallClock().instant();
  }

  /// Evaluates the warnings again. Measures the disk, and may read the TLS files. [NodeCondition]
  /// describes the other parameters.
  ///
  /// @param cluster empty while no member is serving
  public void updateWarnings(
      Optional<ClusterObservation> cluster,
      Optional<String> foreignPeer,
      List<String> watchFailures) {
    warnings.update(
        new NodeCondition(
            now(),
            certificate(),
            backups.map(ScheduledBackups::status),
            settings.diskSpace(),
            kekIds(),
            newDatabase(),
            foreignPeer,
            watchFailures,
            configuredNodes()),
        cluster);
  }

  /// Counts a node once, even if it responds at several addresses, such as an alias of its own.
  private int configuredNodes() {
    Set<String> nodes = new HashSet<>(Set.of(settings.name().value()));
    settings.otherNodes().forEach(address -> nodes.add(peers.lastName(address).orElse(address)));
    return nodes.size();
  }

  /// Returns the database's ID if it differs from the configured one, as after a forced recovery.
  private Optional<DatabaseId> newDatabase() {
    return directory
        .manifest()
        .member()
        .map(member -> member.clusterId().database())
        .filter(actual -> !settings.database().orElse(actual).equals(actual));
  }

  private List<String> kekIds() {
    return kek.all().stream().map(Kek::id).toList();
  }

  private Optional<MemberStatus.Certificate> certificate() {
    return credentials.map(it ->
        new MemberStatus.Certificate(
            it.expiry(),
            it.warning()
                .map(text ->
                    text + " `NodeBuilder.tls` sets the certificate and the members' CA.")));
  }
}
