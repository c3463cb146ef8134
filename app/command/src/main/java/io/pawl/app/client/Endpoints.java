// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import io.pawl.domain.key.ClusterId;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The endpoints of one cluster. Every response lists the current members, so a client keeps
/// working even after all of its original endpoints have been replaced, one at a time. Thread-safe.
final class Endpoints {
  /// The header with the cluster id and the members' URLs.
  static final String HEADER = "Pawl-Cluster";

  private static final Splitter SEPARATOR = Splitter.onPattern("[ ,]");

  private final Connection connection;
  private List<URI> urls;

  /// The member that the next request goes to.
  private URI current;

  /// The last header value seen. It rarely changes, so it is parsed only when it does.
  private @Nullable String lastHeader;

  Endpoints(Connection connection) {
    this.connection = connection;
    this.urls = connection.members();
    this.current = urls.get(0);
  }

  /// Returns the cluster that a response is from, if it says so.
  static Optional<ClusterId> clusterOf(HttpHeaders headers) {
    return headers
        .firstValue(HEADER)
        .map(header -> ClusterId.parse(SEPARATOR.splitToList(header).get(0)));
  }

  synchronized URI current() {
    return current;
  }

  synchronized int count() {
    return urls.size();
  }

  /// Fails over to the next member, unless another thread already has.
  synchronized void failOver(URI failed) {
    if (current.equals(failed)) {
      current = urls.get((urls.indexOf(failed) + 1) % urls.size());
    }
  }

  /// Updates the endpoints from a response. Returns false if it came from a different cluster.
  synchronized boolean update(HttpHeaders headers) {
    String header = headers.firstValue(HEADER).orElse(lastHeader);
    if (header == null || header.equals(lastHeader)) {
      return true;
    }
    List<String> parts = SEPARATOR.splitToList(header);
    if (lastHeader != null && !lastHeader.startsWith(parts.get(0))) {
      return false;
    }
    lastHeader = header;
    ImmutableSet.Builder<URI> updated = ImmutableSet.builder();
    updated.addAll(connection.members()).add(current);
    parts.stream().skip(1).map(URI::create).filter(connection::allows).forEach(updated::add);
    urls = updated.build().asList();
    return true;
  }
}
