// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Comparators;
import io.pawl.core.internal.protocol.MemberApi.MemberList;
import io.pawl.core.internal.protocol.MemberApi.MemberReport;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.peers.MemberStatus;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One cluster, as all of its nodes that have responded to a survey describe it.
public final class SurveyedCluster {
  /// Prefers a node that lists its members, then one that sees a quorum, and then the one with the
  /// newer log, which has the newer membership.
  private static final Comparator<NodeResponse> BEST_INFORMED_FIRST =
      Comparator.comparing(NodeResponse::listsMembers)
          .thenComparing(it -> it.list().leader().isPresent())
          .thenComparing(NodeResponse::endOfLog, Comparators.emptiesFirst(LogPosition.BY_RECENCY))
          .reversed();

  private final ClusterId id;

  /// Sorted by [#BEST_INFORMED_FIRST].
  private final List<NodeResponse> responses;

  /// The members that any node has reached, by ID.
  private final Map<String, MemberReport> reached = new LinkedHashMap<>();

  SurveyedCluster(ClusterId id, List<NodeResponse> responses) {
    this.id = id;
    this.responses = responses.stream().sorted(BEST_INFORMED_FIRST).toList();
    this.responses.stream()
        .flatMap(it -> it.list().members().stream())
        .filter(MemberReport::isUp)
        .forEach(member -> reached.putIfAbsent(member.id(), member));
  }

  public ClusterId id() {
    return id;
  }

  /// The URLs at which this cluster has responded, starting with its best-informed node.
  public List<URI> urls() {
    return responses.stream().map(NodeResponse::url).toList();
  }

  /// The members that the best-informed node lists. A member is down only if no node has reached
  /// it. The list is empty if every node has refused the request.
  public MemberList list() {
    return new MemberList(
        responses.getFirst().list().members().stream()
            .map(member -> reached.getOrDefault(member.id(), member))
            .toList());
  }

  /// The status of every member that a node has reached, even if it is no longer listed.
  public List<MemberStatus> reachable() {
    return reached.values().stream().map(MemberReport::toStatus).toList();
  }

  /// Whether any member takes part in Raft, as opposed to being suspended. A node that has refused
  /// the survey counts too: its refusal has named this cluster, which only a running member does.
  private boolean isRunning() {
    return responses.stream().anyMatch(it -> it.failure().isPresent())
        || reachable().stream().anyMatch(it -> !it.isSuspended());
  }

  /// Whether only suspended members are left here, and another cluster continues the database.
  boolean isContinuedBy(SurveyedCluster other) {
    return !isRunning()
        && id.database().equals(other.id.database())
        && (other.isRunning() || other.isRecoveredFrom(id));
  }

  private boolean isRecoveredFrom(ClusterId old) {
    return reachable().stream()
        .flatMap(member -> member.origin().stream())
        .anyMatch(origin -> origin.cluster().equals(old.toString()));
  }

  @Override
  public String toString() {
    return "Cluster %s of database %s responds at %s."
        .formatted(
            id, id.database(), urls().stream().map(URI::toString).sorted().collect(joining(",")));
  }
}
