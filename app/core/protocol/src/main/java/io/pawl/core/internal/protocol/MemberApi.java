// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

import com.google.common.base.Ascii;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The JSON bodies of the requests between members, and of the reports on members that the `pawl`
/// command reads. See [Api] for the conventions.
///
/// Different releases exchange these during an upgrade, so a field keeps its name even where the
/// code has since found a better one.
public final class MemberApi {
  private MemberApi() {}

  /// The members, as each one sees itself.
  public record MemberList(List<MemberReport> members) {
    public static MemberList of(List<Report> reports) {
      return new MemberList(
          reports.stream()
              .map(it ->
                  it.status().map(MemberReport::of).orElseGet(() -> MemberReport.down(it.member())))
              .toList());
    }

    /// Returns the name of the leader, if a majority of the members agrees on one.
    public Optional<String> leader() {
      return members.stream()
          .flatMap(member -> member.leader().stream())
          .filter(name -> !name.isEmpty())
          .filter(name -> isMajority(member -> member.leader().equals(Optional.of(name))))
          .findFirst();
    }

    /// Returns whether a majority takes part in Raft, but does not agree on a leader.
    public boolean isElecting() {
      return leader().isEmpty()
          && isMajority(member -> member.role().isPresent() && !member.toStatus().isSuspended());
    }

    private boolean isMajority(Predicate<MemberReport> condition) {
      return 2 * members.stream().filter(condition).count() > members.size();
    }
  }

  /// The JSON form of a [MemberStatus], or of its absence. For a member that is down, all optional
  /// fields except `detail` are empty.
  ///
  /// @param id unique to the member's data directory
  /// @param address its HTTP address
  /// @param listen the address for Raft traffic from other members
  /// @param state `up` or `down`
  /// @param detail why the member is down
  /// @param role `leader`, `follower` or `candidate`, or `joining` if the node is not a member yet.
  ///   A suspended member is `copied`, `damaged`, `rejoining` or `fenced`
  /// @param leader the name of the leader; an empty string if the member knows of none
  /// @param applied the index of the last log entry that it has applied
  /// @param committed the index of the last log entry that it knows to be committed
  /// @param last the position of the last entry in its log
  /// @param version the release of Pawl that it runs
  /// @param supportedVersion the highest cluster version that its release supports
  /// @param clusterVersion the cluster version that it has applied
  /// @param waiting why the member is not ready; an empty string if it is
  /// @param writesRefused why writes are refused. It is present while any member is known to be
  ///   short of disk space
  public record MemberReport(
      String name,
      String id,
      String address,
      String listen,
      String state,
      Optional<String> detail,
      Optional<String> role,
      Optional<String> leader,
      Optional<Long> term,
      Optional<Long> applied,
      Optional<Long> committed,
      Optional<LogPosition> last,
      Optional<Long> revision,
      Optional<String> engine,
      Optional<String> version,
      Optional<Integer> supportedVersion,
      Optional<Integer> clusterVersion,
      Optional<KekInfo> kek,
      Optional<String> waiting,
      Optional<Instant> certificateExpiry,
      Optional<String> certificateWarning,
      Optional<String> cluster,
      Optional<DiskSpace> disk,
      Optional<String> writesRefused,
      Optional<List<MemberStatus.Warning>> warnings,
      Optional<MemberStatus.Origin> origin,
      Optional<MemberStatus.Backups> backups,
      Optional<Long> nextSnapshotBytes) {

    /// The report of a member that is up.
    public static MemberReport of(MemberStatus status) {
      return new MemberReport(
          status.member().node(),
          status.member().id(),
          status.member().httpAddress(),
          status.member().address(),
          /* state= */ "up",
          /* detail= */ Optional.empty(),
          Optional.of(Json.name(status.log().role())),
          Optional.of(status.leader().orElse("")),
          Optional.of(status.log().term()),
          Optional.of(status.log().applied()),
          Optional.of(status.log().committed()),
          Optional.of(status.log().last()),
          Optional.of(status.revision()),
          Optional.of(status.engine()),
          Optional.of(status.versions().release()),
          Optional.of(status.versions().supported().value()),
          Optional.of(status.versions().cluster().value()),
          Optional.of(new KekInfo(status.kekKind(), status.kekIds())),
          Optional.of(status.notReadyReason().orElse("")),
          status.certificate().map(MemberStatus.Certificate::expiry),
          status.certificate().flatMap(MemberStatus.Certificate::warning),
          Optional.of(status.cluster().toString()),
          Optional.of(status.disk()),
          status.writesRefused(),
          Optional.of(status.warnings()),
          status.origin(),
          status.backups(),
          Optional.of(status.nextSnapshotBytes()));
    }

    static MemberReport down(RaftMember member) {
      // Converting a shorter record through JSON saves listing over twenty empty optionals.
      record Down(
          String name, String id, String address, String listen, String state, String detail) {}
      var down =
          new Down(
              member.node(),
              member.id(),
              member.httpAddress(),
              member.address(),
              "down",
              "Unreachable.");
      return Json.read(Json.write(down), MemberReport.class);
    }

    public boolean isUp() {
      return state.equals("up");
    }

    /// Why the member is down or not ready, if it is either.
    public Optional<String> problem() {
      return detail.or(this::waiting).filter(text -> !text.isEmpty());
    }

    /// The inverse of [#of], for a member that is up.
    public MemberStatus toStatus() {
      return new MemberStatus(
          new RaftMember(id, listen, address),
          ClusterId.parse(cluster.orElseThrow()),
          new ReplicatedLog.Status(
              MemberRole.valueOf(Ascii.toUpperCase(role.orElseThrow())),
              term.orElseThrow(),
              applied.orElseThrow(),
              committed.orElseThrow(),
              last.orElseThrow()),
          leader.filter(text -> !text.isEmpty()),
          revision.orElseThrow(),
          engine.orElseThrow(),
          new MemberStatus.Versions(
              version.orElseThrow(),
              new ClusterVersion(supportedVersion.orElseThrow()),
              new ClusterVersion(clusterVersion.orElseThrow())),
          kek.orElseThrow().kind(),
          kek.orElseThrow().ids(),
          waiting.filter(text -> !text.isEmpty()),
          certificateExpiry.map(expiry -> new MemberStatus.Certificate(expiry, certificateWarning)),
          disk.orElseThrow(),
          writesRefused,
          warnings.orElse(List.of()),
          origin,
          backups,
          nextSnapshotBytes.orElse(0L));
    }
  }

  /// The KEKs that a member is configured with.
  ///
  /// @param ids their ids, starting with the new KEK during a replacement
  public record KekInfo(String kind, List<String> ids) {}

  /// A node's request to join a cluster, or to confirm that it is still a member.
  ///
  /// @param address its HTTP address
  /// @param listen its address for Raft traffic
  /// @param member whether the node has already been accepted as a member
  /// @param supportedVersion the highest cluster version that its release supports
  public record JoinRequest(
      String cluster,
      String id,
      String address,
      String listen,
      boolean member,
      int supportedVersion) {}

  /// Confirms that the node is a member.
  ///
  /// @param acknowledged the index of the last log entry that the node has acknowledged to the
  ///   leader
  public record JoinResponse(long acknowledged) {}

  /// Asks a member to leave its cluster for good.
  ///
  /// @param recoverer the name of the node that is recovering the cluster
  public record PromiseRequest(String cluster, String recoverer) {}

  /// The MAC of a member's state digest at a log index; empty if the member has no digest for that
  /// index.
  public record Digest(Optional<Long> digest) {}

  /// The names of the members that have compacted their logs.
  public record Compacted(List<String> members) {}

  /// The cluster's key ring, against which a node checks its KEK before it joins.
  ///
  /// @param ring the encoded key ring with its wrapped keys; empty if the cluster has no keys yet
  public record Ring(Optional<Bytes> ring) {}

  /// Whether a member's log or snapshot needs a key.
  public record Needed(boolean needed) {}
}
