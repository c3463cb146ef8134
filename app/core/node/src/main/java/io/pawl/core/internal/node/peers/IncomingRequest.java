// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import com.google.common.net.UrlEscapers;
import io.pawl.core.internal.protocol.HttpInput;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.wire.Bytes;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An HTTP request that the [PeerListener] has received and authenticated.
///
/// @param sender empty without TLS
record IncomingRequest(
    String method,
    String path,
    Map<String, List<String>> query,
    Optional<String> idempotencyKey,
    Bytes body,
    InetAddress source,
    Optional<Sender> sender)
    implements HttpInput {

  /// The owner of a certificate from the members' CA.
  ///
  /// @param isOperator whether the certificate is client-only, so that its owner is not a member
  record Sender(NodeName name, boolean isOperator) {}

  /// Whether this request is for a route. A final `*` in the pattern matches any last segment.
  boolean matches(String routeMethod, String pattern) {
    return method.equals(routeMethod)
        && (pattern.equals(path) || pattern.equals(parentPath() + "*"));
  }

  private String parentPath() {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }

  @Override
  public String wildcard() {
    return path.substring(parentPath().length());
  }

  @Override
  public List<String> parameters(String name) {
    return query.getOrDefault(name, List.of());
  }

  @Override
  public <T extends Record> T json(Class<T> type) {
    return Json.read(body.toArray(), type);
  }

  /// Names the sender for the log.
  String describeSender() {
    String name = sender.map(it -> it.name().value()).orElse("anonymous");
    return UrlEscapers.urlPathSegmentEscaper().escape(name) + " at " + source.getHostAddress();
  }

  boolean isFromOperator() {
    return sender.filter(Sender::isOperator).isPresent();
  }

  /// Throws if the sender's certificate names another node. Without TLS, anyone passes.
  void requireFrom(NodeName node) {
    if (sender.isPresent() && !sender.get().name().equals(node)) {
      throw RequestError.NOT_PERMITTED.fault(
          "This takes the member certificate of %s.", node.value());
    }
  }
}
