// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import com.google.common.collect.Streams;
import com.google.errorprone.annotations.FormatMethod;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/// What a running member knows about its cluster at one moment.
///
/// @param members empty unless this node is one of them
/// @param survey the latest status reports, which may predate a change to `members`
/// @param pausedWork present while an erasure waits for this member's disk
public record ClusterObservation(
    MemberStatus self,
    List<RaftMember> members,
    List<Report> survey,
    Optional<KeyRing> ring,
    Optional<String> pausedWork) {

  public ClusterObservation {
    // A joining node replays old configurations, which say nothing about the cluster as it is now.
    if (self.log().role() == MemberRole.JOINING) {
      members = List.of();
    }
  }

  /// A line for the log.
  record Change(Level level, String message) {}

  private enum Presence {
    REACHABLE,
    SUSPENDED,
    UNREACHABLE
  }

  /// Describes what has changed, or the current state if this is the member's first observation.
  List<Change> changesSince(Optional<ClusterObservation> previous) {
    Optional<ClusterObservation> before =
        previous.filter(it -> it.self.member().id().equals(self.member().id()));
    return Streams.concat(
            before.isEmpty() ? Stream.of(identity()) : Stream.empty(),
            membership(before.map(it -> it.members).orElse(List.of())),
            reachability(before.map(ClusterObservation::presence).orElse(Map.of())),
            quorum(before.map(ClusterObservation::reachesQuorum).orElse(true)),
            leadership(before.map(it -> it.self)),
            before.stream().flatMap(it -> version(it.self.versions().cluster())),
            ring.stream().flatMap(keys -> keys(before.flatMap(it -> it.ring), keys)))
        .toList();
  }

  private Change identity() {
    return info(
        "Running as member %s of cluster %s. The application's release is %s.",
        self.member().id(), self.cluster(), self.versions().release());
  }

  private Stream<Change> membership(List<RaftMember> before) {
    if (members.equals(before) || members.isEmpty()) {
      return Stream.empty();
    }
    if (before.isEmpty()) {
      String ids = members.stream().map(RaftMember::id).collect(joining(", "));
      return Stream.of(info("The members are %s.", ids));
    }
    return Stream.concat(
        before.stream()
            .filter(member -> !hasId(members, member))
            .map(member -> info("Member %s was removed.", member.id())),
        members.stream()
            .filter(member -> !before.contains(member))
            .map(member ->
                info(
                    "Member %s %s. It listens on %s for HTTP and on %s for Raft.",
                    member.id(),
                    hasId(before, member) ? "has moved" : "was added",
                    member.httpAddress(),
                    member.address())));
  }

  private static boolean hasId(List<RaftMember> members, RaftMember member) {
    return members.stream().anyMatch(it -> it.id().equals(member.id()));
  }

  private Stream<Change> reachability(Map<String, Presence> before) {
    return reports()
        .filter(it -> presenceOf(it) != before.getOrDefault(it.member().id(), Presence.REACHABLE))
        .map(ClusterObservation::describe);
  }

  private static Change describe(Report report) {
    RaftMember member = report.member();
    return switch (presenceOf(report)) {
      case REACHABLE -> info("Member %s is reachable again.", member.id());
      case SUSPENDED -> warn("Member %s is suspended. See its log.", member.id());
      case UNREACHABLE ->
          warn("Member %s is unreachable at %s.", member.id(), member.httpAddress());
    };
  }

  private Stream<Change> quorum(boolean reachedQuorum) {
    if (reachesQuorum() == reachedQuorum) {
      return Stream.empty();
    }
    String count = "%s of %s members".formatted(members.size() - absent(), members.size());
    return Stream.of(
        reachesQuorum()
            ? info("A quorum is reachable again: %s.", count)
            : warn(
                "No quorum is reachable: only %s. Start the others. If the quorum is lost for good, see `pawl recover` or `NodeBuilder.recover`.",
                count));
  }

  private boolean reachesQuorum() {
    return members.isEmpty() || 2 * absent() < members.size();
  }

  private long absent() {
    return absentees().count();
  }

  /// The reports on the members that are unreachable or suspended.
  Stream<Report> absentees() {
    return reports().filter(report -> presenceOf(report) != Presence.REACHABLE);
  }

  private Map<String, Presence> presence() {
    return reports().collect(toMap(it -> it.member().id(), ClusterObservation::presenceOf));
  }

  private Stream<Report> reports() {
    return survey.stream().filter(report -> hasId(members, report.member()));
  }

  private static Presence presenceOf(Report report) {
    return report
        .status()
        .map(status -> status.isSuspended() ? Presence.SUSPENDED : Presence.REACHABLE)
        .orElse(Presence.UNREACHABLE);
  }

  /// Describes a change of leader. Comparing terms also reveals a reelection of the same leader.
  private Stream<Change> leadership(Optional<MemberStatus> before) {
    Optional<String> previous = before.flatMap(MemberStatus::leader);
    if (self.leader().isEmpty()) {
      return previous.map(node -> warn("There is no leader. The last one was %s.", node)).stream();
    }
    long term = self.log().term();
    return self.leader().equals(previous) && before.orElseThrow().log().term() == term
        ? Stream.empty()
        : Stream.of(info("%s is the leader in term %s.", self.leader().get(), term));
  }

  private Stream<Change> version(ClusterVersion before) {
    ClusterVersion now = self.versions().cluster();
    return now.equals(before)
        ? Stream.empty()
        : Stream.of(info("The cluster version is now %s.", now));
  }

  static Stream<Change> keys(Optional<KeyRing> previous, KeyRing now) {
    if (previous.isEmpty()) {
      return Stream.of(info("The key ring has %s.", now));
    }
    KeyRing before = previous.get();
    boolean isRewrapped =
        now.keys().stream()
            .anyMatch(key ->
                before
                    .find(key.id())
                    .filter(it -> !it.wrapped().equals(key.wrapped()))
                    .isPresent());
    return Streams.concat(
        missingFrom(before, now)
            .map(key -> info("Rotated the %s key to key %s.", Json.name(key.purpose()), key.id())),
        missingFrom(now, before).map(key -> info("Key %s was retired.", key.id())),
        isRewrapped ? Stream.of(info("The keys were rewrapped with a new KEK.")) : Stream.empty());
  }

  /// Returns the keys of `source` that `ring` lacks, oldest first.
  private static Stream<RingKey> missingFrom(KeyRing ring, KeyRing source) {
    return source.keys().stream()
        .filter(key -> ring.find(key.id()).isEmpty())
        .sorted(Comparator.comparingLong(RingKey::revision));
  }

  @FormatMethod
  private static Change info(String format, Object... arguments) {
    return new Change(Level.INFO, format.formatted(arguments));
  }

  @FormatMethod
  private static Change warn(String format, Object... arguments) {
    return new Change(Level.WARN, format.formatted(arguments));
  }
}
