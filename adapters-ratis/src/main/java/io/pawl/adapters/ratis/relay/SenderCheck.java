// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import com.google.common.net.UrlEscapers;
import io.pawl.adapters.ratis.relay.RelayProtocol.RelayRequest;
import io.pawl.domain.fault.RequestError;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.support.WarningLimit;
import java.util.Optional;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Binds the sender that a relayed request claims to the certificate of its connection. Without
/// TLS, the claim is believed.
final class SenderCheck {
  private static final Logger LOG = LoggerFactory.getLogger(SenderCheck.class);
  private static final WarningLimit WARNINGS = new WarningLimit();

  private final ServerCall<?, ?> call;

  /// The node name in the peer's certificate, or empty without TLS.
  private final Optional<String> certifiedName;

  SenderCheck(ServerCall<?, ?> call) {
    this.call = call;
    this.certifiedName =
        Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
            .map(SenderCheck::commonName);
  }

  /// Returns the request, or throws `NOT_PERMITTED` if it claims to be from another node.
  RelayRequest verify(RelayRequest request) {
    if (certifiedName.isEmpty()
        || certifiedName.get().equals(RaftMember.nodeOf(request.sender()))) {
      return request;
    }
    // The name comes from the peer, so escape it before it reaches a log or a message.
    String name = UrlEscapers.urlPathSegmentEscaper().escape(certifiedName.get());
    if (WARNINGS.permits(name)) {
      LOG.warn(
          "Refused a request that {} at {} sent in another node's name. No member does that, so"
              + " check who has that certificate.",
          name,
          call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }
    throw RequestError.NOT_PERMITTED.fault(
        "The certificate of %s cannot act for another node.", name);
  }

  /// The handshake has already checked that the certificate has exactly one common name.
  private static String commonName(SSLSession session) {
    try {
      for (Rdn part : new LdapName(session.getPeerPrincipal().getName()).getRdns()) {
        Attribute name = part.toAttributes().get("CN");
        if (name != null) {
          return name.get().toString();
        }
      }
    } catch (NamingException | SSLPeerUnverifiedException e) {
      throw new IllegalStateException("The handshake completed without a readable certificate.", e);
    }
    throw new IllegalStateException("The handshake accepted a certificate without a common name.");
  }
}
