// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;

/// Why a node has not reported its status.
///
/// @param reason a phrase that a health check may publish, so it never quotes the node's response
public record PeerFailure(String reason) {
  /// The node is running, and is waiting for a cluster too.
  public static final PeerFailure NO_CLUSTER = new PeerFailure("no cluster yet");

  /// Whether a failure proves that the node is running, because it has refused the request or the
  /// TLS handshake. `REQUEST_MALFORMED` proves nothing, because an error page from a proxy is
  /// reported as that too.
  public static boolean isRefusal(Throwable failure) {
    return Throwables.getRootCause(failure) instanceof Fault fault
        ? fault.sentinel() != RequestError.REQUEST_MALFORMED
        : Throwables.getCausalChain(failure).stream().anyMatch(PeerFailure::isTlsRefusal);
  }

  /// Whether this node has rejected the peer's certificate, or the peer has sent a fatal TLS alert.
  /// This has to look at the message, because a peer's TLS alert causes the same exception as a
  /// connection that was closed during the handshake.
  private static boolean isTlsRefusal(Throwable cause) {
    return cause instanceof CertificateException
        || (cause instanceof SSLException
            && String.valueOf(cause.getMessage()).contains("Received fatal alert"));
  }

  public static PeerFailure of(Throwable failure) {
    for (Throwable cause : Throwables.getCausalChain(failure)) {
      if (cause instanceof Fault refusal) {
        if (refusal.sentinel() == ClusterError.NODE_NOT_READY) {
          return new PeerFailure("creating a cluster, or not ready yet");
        }
        return refusal.sentinel() == ClusterError.NOT_INITIALIZED
            ? NO_CLUSTER
            : new PeerFailure(refusal.sentinel().name());
      } else if (cause instanceof SSLException) {
        return new PeerFailure("TLS handshake failed");
      } else if (cause instanceof HttpTimeoutException) {
        return new PeerFailure("timed out");
      } else if (cause instanceof ConnectException) {
        return new PeerFailure("cannot connect");
      }
    }
    return new PeerFailure("no valid response");
  }
}
