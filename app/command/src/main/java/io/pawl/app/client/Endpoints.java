// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import io.pawl.domain.key.ClusterId;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Optional;

/// The members to which a client can fail over: the addresses that it was given, and those that it
/// learns from responses. With one address, a command can therefore outlast the member behind it.
///
/// Once its state is not empty, a running member sends the header `Pawl-Cluster: CLUSTER_ID
/// URL,URL,...` with each response.
final class Endpoints {
  private static final Splitter SEPARATOR = Splitter.onPattern("[ ,]");

  private final Connection connection;
  private List<URI> urls;

  /// The member that the next request goes to.
  private URI current;

  /// The ID of the first cluster that responded. It is not parsed, so that a malformed one counts
  /// as a different cluster, and the client fails over.
  private Optional<String> cluster = Optional.empty();

  Endpoints(Connection connection) {
    this.connection = connection;
    this.urls = connection.members();
    this.current = urls.getFirst();
  }

  /// Returns the cluster that a response is from, if it says so.
  static Optional<ClusterId> clusterOf(HttpHeaders headers) {
    return clusterAndMembers(headers).map(parts -> ClusterId.parse(parts.getFirst()));
  }

  /// Splits the header into the cluster's ID, followed by the members' URLs.
  private static Optional<List<String>> clusterAndMembers(HttpHeaders headers) {
    return headers.firstValue("Pawl-Cluster").map(SEPARATOR::splitToList);
  }

  URI current() {
    return current;
  }

  int count() {
    return urls.size();
  }

  boolean hasReachedCluster() {
    return cluster.isPresent();
  }

  void failOver() {
    current = urls.get((urls.indexOf(current) + 1) % urls.size());
  }

  /// Learns the members from a response. Returns false if it came from a different cluster.
  boolean learnFrom(HttpHeaders headers) {
    List<String> parts = clusterAndMembers(headers).orElse(List.of());
    if (parts.isEmpty()) {
      return true;
    }
    String clusterOfResponse = parts.getFirst();
    if (cluster.isPresent() && !cluster.get().equals(clusterOfResponse)) {
      return false;
    }
    cluster = Optional.of(clusterOfResponse);
    ImmutableSet.Builder<URI> known = ImmutableSet.builder();
    known.addAll(connection.members()).add(current);
    parts.stream().skip(1).map(URI::create).filter(connection::allows).forEach(known::add);
    urls = known.build().asList();
    return true;
  }
}
