// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.LogError;
import java.net.URI;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What every known address reports, grouped by cluster. No single node can describe the cluster,
/// because it may be partitioned from the others, or belong to a cluster that has been replaced.
///
/// A survey can find several clusters, because a recovery starts a new one. A cluster of which only
/// suspended members are left does not compete with the one that continues its database. Every
/// other cluster is a **side**. If there are several sides, an operator must choose between them.
public final class ClusterSurvey {
  private final List<NodeResponse> responses;
  private final List<SurveyedCluster> clusters;

  ClusterSurvey(List<NodeResponse> responses) {
    this.responses = responses;
    var identified = Iterables.filter(responses, it -> it.cluster().isPresent());
    this.clusters =
        Multimaps.index(identified, it -> it.cluster().orElseThrow()).asMap().entrySet().stream()
            .map(it -> new SurveyedCluster(it.getKey(), List.copyOf(it.getValue())))
            .toList();
  }

  /// Every URL that was asked.
  public List<URI> urls() {
    return responses.stream().map(NodeResponse::url).toList();
  }

  /// Every cluster that was found, in the order of the client's addresses.
  public List<SurveyedCluster> clusters() {
    return clusters;
  }

  /// Returns the cluster of the node at the client's first address.
  ///
  /// @throws Fault why that node has not listed its members
  public SurveyedCluster clusterAtFirstAddress() {
    NodeResponse first = responses.getFirst();
    if (!first.listsMembers()) {
      Fault.throwIfPresent(first.failure());
      throw ClusterError.NODE_NOT_READY.fault("%s does not know its members yet.", first.url());
    }
    return clusters.getFirst();
  }

  /// The clusters that no other cluster continues.
  public List<SurveyedCluster> sides() {
    return clusters.stream().filter(this::isSide).toList();
  }

  private boolean isSide(SurveyedCluster cluster) {
    return clusters.stream().noneMatch(cluster::isContinuedBy);
  }

  /// Checks that the addresses agree about the cluster.
  ///
  /// @throws Fault `CLUSTER_SPLIT`
  public void requireOneSide() {
    requireAtMostOne(sides());
  }

  /// Returns the side that responded at these URLs, and ignores the others. Another cluster may
  /// have taken over a former member's address, which must not prevent that member's removal. If no
  /// side responded at the URLs, returns the first cluster.
  ///
  /// @throws Fault `CLUSTER_SPLIT` if several sides responded at the URLs
  SurveyedCluster sideAt(List<URI> urls) {
    List<SurveyedCluster> addressed =
        sides().stream().filter(side -> !Collections.disjoint(side.urls(), urls)).toList();
    requireAtMostOne(addressed);
    return addressed.isEmpty() ? clusters.getFirst() : addressed.getFirst();
  }

  private static void requireAtMostOne(List<SurveyedCluster> sides) {
    if (sides.size() > 1) {
      throw new Fault(OperatorError.CLUSTER_SPLIT, Joiner.on(' ').join(sides));
    }
  }

  /// Says what is wrong at each address that has failed, and with each member of a cluster that is
  /// no side. It omits unreachable members, which the list of members already shows as down.
  public List<String> problems() {
    Stream<String> failures =
        responses.stream()
            .filter(it -> !isUnreachableMember(it))
            .flatMap(
                it -> it.failure().map(fault -> it.url() + ": " + explain(it, fault)).stream());
    Stream<String> leftBehind =
        clusters.stream()
            .filter(cluster -> !isSide(cluster))
            .flatMap(cluster -> cluster.reachable().stream())
            .map(it -> it.member().node() + ": " + it.notReadyReason().orElse("Suspended."));
    return Stream.concat(failures, leftBehind).toList();
  }

  private static String explain(NodeResponse response, Fault failure) {
    if (failure.sentinel() == ClusterError.NOT_INITIALIZED && !failure.detail().isEmpty()) {
      // Omit this error's general remedy, which is meant for a deployment without a database.
      return failure.sentinel() + ": " + failure.detail();
    }
    return response.isUnreachable() ? "Unreachable." : String.valueOf(failure.getMessage());
  }

  private boolean isUnreachableMember(NodeResponse response) {
    return response.isUnreachable()
        && responses.stream()
            .flatMap(it -> it.list().members().stream())
            .anyMatch(response::isFrom);
  }

  /// Whether to ask again, because the nodes may be starting, or are electing a leader.
  boolean isTransient() {
    if (hasListOfMembers()) {
      return sides().size() == 1 && sides().getFirst().list().isElecting();
    }
    return failures().stream().noneMatch(ClusterSurvey::isRetryFutile);
  }

  /// Returns the error to report if no node has listed its members. It has the details of all
  /// failures, and the type of the most specific one: a permanent error if possible, and
  /// `NO_LEADER`, which stands for an unreachable node, only if there is no other.
  Optional<Fault> failure() {
    if (hasListOfMembers()) {
      return Optional.empty();
    }
    Fault mostSpecific =
        failures().stream()
            .max(
                Comparator.comparing(ClusterSurvey::isRetryFutile)
                    .thenComparing(it -> it.sentinel() != LogError.NO_LEADER))
            .orElseGet(() -> LogError.NO_LEADER.fault("No node knows its members yet."));
    String details =
        Stream.concat(Stream.of(mostSpecific), failures().stream())
            .map(Fault::detail)
            .distinct()
            .collect(joining(" "));
    Fault combined = new Fault(mostSpecific.sentinel(), details.strip(), mostSpecific);
    return Optional.of(Faults.withRemedy(combined, mostSpecific.remedy()));
  }

  private boolean hasListOfMembers() {
    return responses.stream().anyMatch(NodeResponse::listsMembers);
  }

  private List<Fault> failures() {
    return responses.stream().flatMap(it -> it.failure().stream()).toList();
  }

  private static boolean isRetryFutile(Fault failure) {
    return failure.sentinel().kind().retry() == Kind.Retry.NEVER;
  }
}
