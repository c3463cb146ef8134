// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import com.google.common.collect.ImmutableListMultimap;
import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.core.internal.protocol.HttpInput;
import java.util.List;
import java.util.Optional;

/// A request that a member sends.
public record PeerRequest(
    PeerRoute route, ImmutableListMultimap<String, String> query, Optional<Record> body)
    implements HttpInput {

  static PeerRequest to(PeerRoute route) {
    return new PeerRequest(route, ImmutableListMultimap.of(), Optional.empty());
  }

  static PeerRequest to(PeerRoute route, Record body) {
    return new PeerRequest(route, ImmutableListMultimap.of(), Optional.of(body));
  }

  /// Returns this request with one more query parameter.
  PeerRequest with(String name, Object value) {
    ImmutableListMultimap.Builder<String, String> extended = ImmutableListMultimap.builder();
    return new PeerRequest(route, extended.putAll(query).put(name, value.toString()).build(), body);
  }

  @Override
  public List<String> parameters(String name) {
    return query.get(name);
  }

  @Override
  public <T extends Record> T json(Class<T> type) {
    return type.cast(body.orElseThrow());
  }
}
