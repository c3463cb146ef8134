// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Streams;
import com.google.errorprone.annotations.FormatMethod;
import io.pawl.core.internal.node.monitor.ClusterObservation.Presence;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/// Describes the differences between two observations of a cluster, as lines for the log.
final class ClusterChanges {
  private final ClusterObservation now;
  private final MemberStatus self;

  /// A line for the log.
  record Change(Level level, String message) {}

  private ClusterChanges(ClusterObservation now) {
    this.now = now;
    this.self = now.self();
  }

  /// Describes what has changed, or the current state if this is the member's first observation.
  static List<Change> between(Optional<ClusterObservation> previous, ClusterObservation now) {
    String member = now.self().member().id();
    return new ClusterChanges(now)
        .since(previous.filter(it -> it.self().member().id().equals(member)));
  }

  private List<Change> since(Optional<ClusterObservation> before) {
    return Streams.concat(
            before.isEmpty() ? Stream.of(identity()) : Stream.empty(),
            membership(before.map(ClusterObservation::members).orElse(List.of())),
            reachability(before.map(ClusterObservation::presenceById).orElse(Map.of())),
            quorum(before.map(ClusterObservation::reachesQuorum).orElse(true)),
            leadership(before.map(ClusterObservation::self)),
            before.stream().flatMap(it -> version(it.self().versions().cluster())),
            now.ring().stream()
                .flatMap(ring -> keys(before.flatMap(ClusterObservation::ring), ring)))
        .toList();
  }

  private Change identity() {
    return info(
        "Running as member %s of cluster %s. The application's release is %s.",
        self.member().id(), self.cluster(), self.versions().release());
  }

  private Stream<Change> membership(List<RaftMember> before) {
    List<RaftMember> members = now.members();
    if (members.equals(before) || members.isEmpty()) {
      return Stream.empty();
    }
    if (before.isEmpty()) {
      String ids = members.stream().map(RaftMember::id).collect(joining(", "));
      return Stream.of(info("The members are %s.", ids));
    }
    return Stream.concat(
        before.stream()
            .filter(member -> !now.hasMember(member.id()))
            .map(member -> info("Member %s was removed.", member.id())),
        members.stream()
            .filter(member -> !before.contains(member))
            .map(member ->
                info(
                    "Member %s %s. It listens on %s for HTTP and on %s for Raft.",
                    member.id(),
                    before.stream().anyMatch(it -> it.id().equals(member.id()))
                        ? "has moved"
                        : "was added",
                    member.httpAddress(),
                    member.address())));
  }

  private Stream<Change> reachability(Map<String, Presence> before) {
    return now.reports()
        .filter(it ->
            ClusterObservation.presenceOf(it)
                != before.getOrDefault(it.member().id(), Presence.REACHABLE))
        .map(ClusterChanges::describe);
  }

  private static Change describe(Report report) {
    RaftMember member = report.member();
    return switch (ClusterObservation.presenceOf(report)) {
      case REACHABLE -> info("Member %s is reachable again.", member.id());
      case SUSPENDED -> warn("Member %s is suspended. See its log.", member.id());
      case UNREACHABLE ->
          warn("Member %s is unreachable at %s.", member.id(), member.httpAddress());
    };
  }

  private Stream<Change> quorum(boolean reachedQuorum) {
    if (now.reachesQuorum() == reachedQuorum) {
      return Stream.empty();
    }
    int size = now.members().size();
    String count = "%s of %s members".formatted(size - now.absentCount(), size);
    return Stream.of(
        now.reachesQuorum()
            ? info("A quorum is reachable again: %s.", count)
            : warn(
                "No quorum is reachable: only %s. Start the others. If the quorum is lost for good, see `pawl recover` or `NodeBuilder.recover`.",
                count));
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
    ClusterVersion current = self.versions().cluster();
    return current.equals(before)
        ? Stream.empty()
        : Stream.of(info("The cluster version is now %s.", current));
  }

  static Stream<Change> keys(Optional<KeyRing> previous, KeyRing now) {
    if (previous.isEmpty()) {
      return Stream.of(info("The key ring has %s.", now));
    }
    KeyRing before = previous.get();
    return Streams.concat(
        missingFrom(before, now)
            .map(key -> info("Rotated the %s key to key %s.", Json.name(key.purpose()), key.id())),
        missingFrom(now, before).map(key -> info("Key %s was retired.", key.id())),
        isRewrapped(before, now)
            ? Stream.of(info("The keys were rewrapped with a new KEK."))
            : Stream.empty());
  }

  /// Whether a key that is in both rings is wrapped differently now.
  private static boolean isRewrapped(KeyRing before, KeyRing now) {
    return now.keys().stream()
        .anyMatch(key ->
            before.find(key.id()).filter(it -> !it.wrapped().equals(key.wrapped())).isPresent());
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
