// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import static io.pawl.core.internal.node.monitor.WarningKind.BACKUP_FAILING;
import static io.pawl.core.internal.node.monitor.WarningKind.BACKUP_OVERDUE;
import static io.pawl.core.internal.node.monitor.WarningKind.CERTIFICATE_EXPIRING;
import static io.pawl.core.internal.node.monitor.WarningKind.CERTIFICATE_INVALID;
import static io.pawl.core.internal.node.monitor.WarningKind.DATABASE_ID_OUTDATED;
import static io.pawl.core.internal.node.monitor.WarningKind.DISK_SPACE_LOW;
import static io.pawl.core.internal.node.monitor.WarningKind.FOREIGN_PEER;
import static io.pawl.core.internal.node.monitor.WarningKind.KEK_REPLACEMENT_UNFINISHED;
import static io.pawl.core.internal.node.monitor.WarningKind.KEY_RING_FILLING_UP;
import static io.pawl.core.internal.node.monitor.WarningKind.MEMBER_UNREACHABLE;
import static io.pawl.core.internal.node.monitor.WarningKind.TOO_FEW_MEMBERS;
import static io.pawl.core.internal.node.monitor.WarningKind.UPGRADE_UNFINISHED;
import static io.pawl.core.internal.node.monitor.WarningKind.WATCH_FAILED;
import static java.time.temporal.ChronoUnit.SECONDS;

import com.google.common.collect.Streams;
import com.google.common.math.LongMath;
import io.pawl.core.internal.node.capacity.Headroom;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.key.KeyRing;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.MemberStatus.Warning;
import io.pawl.ports.peers.Report;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides what a node warns of. The Java API, the status, the metrics and the log all report these
/// results. A message names no file, and stays the same for as long as its cause does.
///
/// @param startedAt when the node started
record WarningRules(Instant startedAt) {
  private static final Duration CERTIFICATE_NOTICE = Duration.ofDays(7);

  /// A backup is overdue after this many intervals.
  private static final int BACKUP_INTERVALS = 2;

  /// @param cluster empty while no member is serving
  List<Warning> evaluate(NodeCondition node, Optional<ClusterObservation> cluster) {
    return Streams.concat(
            node.backups().stream().flatMap(backups -> ofBackups(backups, node.now())),
            node.certificate().stream().flatMap(it -> ofCertificate(it, node.now())),
            ofDisk(headroomOf(node, cluster)).stream(),
            node.foreignPeer().stream().map(WarningRules::ofForeignPeer),
            node.newDatabase().stream().map(WarningRules::ofNewDatabase),
            node.watchFailures().stream().map(WarningRules::ofFailedWatch),
            // A node that is still joining has no members. It replays old entries, which say
            // nothing about the present.
            cluster.filter(it -> !it.members().isEmpty()).stream()
                .flatMap(it -> ofCluster(it, node)))
        .toList();
  }

  private Stream<Warning> ofBackups(MemberStatus.Backups backups, Instant now) {
    Stream.Builder<Warning> warnings = Stream.builder();
    if (backups.failing()) {
      warnings.add(
          BACKUP_FAILING.warning(
              "The latest scheduled backup has failed. The node's log says why."));
    }
    Instant since = backups.lastSuccess().orElse(startedAt);
    if (Duration.between(since, now).toSeconds() / BACKUP_INTERVALS > backups.intervalSeconds()) {
      warnings.add(
          BACKUP_OVERDUE.warning(
              "This node has written no backup since %s%s. Check its log, and that it is ready.",
              backups.lastSuccess().isEmpty() ? "it started at " : "", since.truncatedTo(SECONDS)));
    }
    return warnings.build();
  }

  private static Stream<Warning> ofCertificate(MemberStatus.Certificate certificate, Instant now) {
    Stream.Builder<Warning> warnings = Stream.builder();
    Instant expiry = certificate.expiry();
    if (now.plus(CERTIFICATE_NOTICE).isAfter(expiry)) {
      warnings.add(
          CERTIFICATE_EXPIRING.warning(
              "This node's certificate, or that of its CA, %s at %s. Renew it. The node loads the new files without a restart.",
              now.isAfter(expiry) ? "has expired" : "expires", expiry));
    }
    certificate.warning().ifPresent(it -> warnings.add(CERTIFICATE_INVALID.warning("%s", it)));
    return warnings.build();
  }

  private static Headroom headroomOf(NodeCondition node, Optional<ClusterObservation> cluster) {
    return cluster
        .map(it -> Headroom.of(it.self()))
        .orElseGet(() -> new Headroom(node.disk(), /* nextSnapshotBytes= */ 0));
  }

  private static Optional<Warning> ofDisk(Headroom headroom) {
    return !headroom.isLow()
        ? Optional.empty()
        : Optional.of(
            DISK_SPACE_LOW.warning(
                "The data disk has less than %s MiB to spare before the cluster must refuse writes. Grow the disk, or free space on it.",
                LongMath.divide(headroom.disk().reserve(), 1 << 20, RoundingMode.CEILING)));
  }

  private static Warning ofPausedErasure(String shortage) {
    return DISK_SPACE_LOW.warning(
        "%s Grow the disk, or free space on it. The work then resumes by itself.", shortage);
  }

  private static Warning ofForeignPeer(String advice) {
    return FOREIGN_PEER.warning("A peer belongs to another cluster. %s", advice);
  }

  private static Warning ofNewDatabase(DatabaseId id) {
    return DATABASE_ID_OUTDATED.warning(
        "The database's ID is now %s. Configure that ID and restart this node, which no longer starts with the old one.",
        id);
  }

  private static Warning ofFailedWatch(String cause) {
    return WATCH_FAILED.warning(
        "A watch has ended with %s, so whatever it kept up to date is now stale. Fix the cause, and then restart the application, or have it close the watch and open another.",
        cause);
  }

  private static Stream<Warning> ofCluster(ClusterObservation cluster, NodeCondition node) {
    MemberStatus self = cluster.self();
    return Streams.concat(
        cluster.absentees().map(WarningRules::ofAbsentMember),
        ofTooFewMembers(cluster.members().size(), node.configuredNodes()).stream(),
        cluster.pausedWork().stream().map(WarningRules::ofPausedErasure),
        cluster.ring().stream()
            .flatMap(ring ->
                Stream.of(
                    ofUnfinishedUpgrade(self.versions()),
                    ofKekReplacement(ring, node.kekIds()),
                    ofRingSize(ring)))
            .flatMap(Optional::stream));
  }

  /// The advice discourages a removal, because the cluster may have been recovered on the absent
  /// node, which would then hold the only copy of later writes.
  private static Warning ofAbsentMember(Report report) {
    return MEMBER_UNREACHABLE.warning(
        "%s is %s at %s. Check its log, and restart it before another member fails. Remove it only if its data is lost.",
        report.member().node(),
        report.status().isEmpty() ? "unreachable" : "suspended",
        report.member().httpAddress());
  }

  private static Optional<Warning> ofTooFewMembers(int members, int configured) {
    return members >= configured
        ? Optional.empty()
        : Optional.of(
            TOO_FEW_MEMBERS.warning(
                "Only %s of the %s configured nodes %s in the cluster. Add the others. If they are running, their logs say why they cannot join. If a node was removed for good, take it off the list of peers.",
                members, configured, members == 1 ? "is" : "are"));
  }

  private static Optional<Warning> ofUnfinishedUpgrade(MemberStatus.Versions versions) {
    return versions.supported().isAfter(versions.cluster())
        ? Optional.of(
            UPGRADE_UNFINISHED.warning(
                "This node supports cluster version %s, but the cluster is at %s. Raise the version once every member runs this release, and you no longer need to roll back. Run `pawl upgrade`, or call `Database.upgrade`.",
                versions.supported(), versions.cluster()))
        : Optional.empty();
  }

  private static Optional<Warning> ofKekReplacement(KeyRing ring, List<String> kekIds) {
    List<String> configured = kekIds.stream().distinct().toList();
    boolean isOldKekNeeded = !ring.kekHistory().stillNeeded().isEmpty();
    if (configured.size() == 1 && !isOldKekNeeded) {
      return Optional.empty();
    }
    String newKek = configured.getFirst();
    boolean isRewrapped = ring.currentKek().toString().equals(newKek);
    return Optional.of(
        isRewrapped && !isOldKekNeeded
            ? KEK_REPLACEMENT_UNFINISHED.warning(
                "The cluster no longer needs the old KEK. Restart this node with only KEK %s.",
                newKek)
            : KEK_REPLACEMENT_UNFINISHED.warning(
                "The cluster still needs the old KEK. Finish the replacement once every node has both KEKs. Run `pawl kek replace`, or call `Keys.replaceKek`."));
  }

  private static Optional<Warning> ofRingSize(KeyRing ring) {
    return ring.keys().size() <= KeyRing.MAX_KEYS / 2
        ? Optional.empty()
        : Optional.of(
            KEY_RING_FILLING_UP.warning(
                "The key ring holds more than half of at most %s keys, and rotation stops when it is full. %s",
                KeyRing.MAX_KEYS, CoreError.KEY_RING_FULL.remedy()));
  }
}
