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

/// What every known address reports. No single node can describe the cluster, because it may be
/// partitioned from the others, or belong to a cluster that has been replaced.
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

  /// The clusters between which an operator must choose, if there is more than one. The suspended
  /// members that a recovery without loss has left behind are not a side.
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

  /// Returns the side that these URLs lead to. A former member's address, which another cluster may
  /// have taken over, therefore does not prevent that member's removal.
  ///
  /// @throws Fault `CLUSTER_SPLIT` if they lead to several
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

  /// Says what is wrong at each address that the sides' lists of members do not account for.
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
      // Omits the general remedy, which is for a deployment without a database.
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
    if (isInformative()) {
      return sides().size() == 1 && sides().getFirst().list().isElecting();
    }
    return failures().stream().noneMatch(ClusterSurvey::isFinal);
  }

  /// Why the survey says nothing about any cluster, if that is so.
  Optional<Fault> failure() {
    if (isInformative()) {
      return Optional.empty();
    }
    Fault mostSpecific =
        failures().stream()
            .max(
                Comparator.comparing(ClusterSurvey::isFinal)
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

  private boolean isInformative() {
    return responses.stream().anyMatch(NodeResponse::listsMembers);
  }

  private List<Fault> failures() {
    return responses.stream().flatMap(it -> it.failure().stream()).toList();
  }

  private static boolean isFinal(Fault failure) {
    return failure.sentinel().kind().retry() == Kind.Retry.NEVER;
  }
}
