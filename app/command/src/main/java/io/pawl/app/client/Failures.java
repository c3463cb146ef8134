// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/// Translates the I/O failures of requests into [Fault]s, whose type tells whether to retry:
///
/// - `NO_LEADER`: the request has changed nothing, and a retry may succeed.
/// - `OUTCOME_UNKNOWN`: a write may have reached the member.
/// - The [permanent][#isPermanent] errors: the certificates or the address are wrong.
final class Failures {
  private static final int PROBE_TIMEOUT_MILLIS = 500;
  private static final Set<Sentinel> PERMANENT =
      Set.of(OperatorError.TLS_FAILED, RequestError.TLS_REQUIRED, ClusterError.WRONG_DATABASE_KIND);

  private Failures() {}

  /// Classifies a request that got no response. The member may still have received it.
  static Fault of(URI member, IOException failure, boolean isRead) {
    if (isRead && failure instanceof Responses.UnknownServerException) {
      return ClusterError.WRONG_DATABASE_KIND.fault(
          failure, "%s: %s.", member, failure.getMessage());
    }
    if (wasClosedDuringHandshake(failure)) {
      return LogError.NO_LEADER.fault(
          failure,
          "%s closed the connection during the TLS handshake. The node may still be starting.",
          member);
    }
    Optional<Fault> tls = ofTls(member, failure);
    if (tls.isPresent()) {
      return tls.get();
    }
    if (failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException) {
      return LogError.NO_LEADER.fault(failure, "Cannot connect to %s.", member);
    }
    return new Fault(
        isRead ? LogError.NO_LEADER : CoreError.OUTCOME_UNKNOWN,
        "No response from %s: %s.".formatted(member, failure.getMessage()),
        failure);
  }

  /// Like [#of], for a node that has never responded, and so may require TLS.
  static Fault ofFirstContact(URI member, IOException failure, boolean isRead) {
    return serverRequiresTls(member, failure)
        ? RequestError.TLS_REQUIRED.fault(failure, "%s requires TLS.", member)
        : of(member, failure, isRead);
  }

  /// Restores the thread's interrupt status, and returns the fault for its abandoned request.
  static Fault interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return CoreError.OUTCOME_UNKNOWN.fault(cause, "The request was interrupted.");
  }

  /// Returns a fault if the two sides disagree about a certificate, or about using TLS at all.
  private static Optional<Fault> ofTls(URI member, IOException failure) {
    // A connection that drops during the handshake does not mean that a certificate was rejected.
    boolean isConnectionLost =
        findCause(failure, EOFException.class).isPresent()
            || findCause(failure, SocketException.class).isPresent();
    if (isConnectionLost) {
      return Optional.empty();
    }
    return findCause(failure, SSLException.class)
        .map(tls -> {
          Sentinel error =
              tls instanceof SSLHandshakeException
                  ? OperatorError.TLS_FAILED
                  : RequestError.TLS_REQUIRED;
          Throwable reason = findCause(failure, CertificateException.class).orElse(tls);
          return new Fault(error, "%s: %s".formatted(member, reason.getMessage()), failure);
        });
  }

  /// A proxy accepts a connection and then closes it if the node behind it is not listening. The
  /// JDK reports that with the same exception as a rejected certificate, so only the message tells
  /// them apart. Which of two messages it uses depends on timing.
  private static boolean wasClosedDuringHandshake(IOException failure) {
    return Throwables.getRootCause(failure) instanceof SSLHandshakeException handshake
        && String.valueOf(handshake.getMessage())
            .matches("Remote host (terminated the handshake|closed the channel)");
  }

  private static Optional<Throwable> findCause(IOException failure, Class<?> type) {
    return Throwables.getCausalChain(failure).stream().filter(type::isInstance).findFirst();
  }

  /// Returns whether retrying is futile until someone fixes the certificates or addresses.
  static boolean isPermanent(Fault failure) {
    return PERMANENT.contains(failure.sentinel());
  }

  /// Returns whether a plain HTTP request failed because the server requires TLS. Such a server
  /// just closes the connection, so this probes it with a handshake.
  private static boolean serverRequiresTls(URI server, IOException failure) {
    if (!server.getScheme().equals("http")
        || failure instanceof Responses.UnknownServerException
        || failure instanceof ConnectException
        || failure instanceof HttpTimeoutException) {
      return false;
    }
    try (SSLSocket socket = (SSLSocket) SSLSocketFactory.getDefault().createSocket()) {
      socket.connect(
          new InetSocketAddress(server.getHost(), server.getPort()), PROBE_TIMEOUT_MILLIS);
      socket.setSoTimeout(PROBE_TIMEOUT_MILLIS);
      socket.startHandshake();
      return true;
    } catch (SSLHandshakeException e) {
      // An untrusted certificate still proves that the server speaks TLS. A closed connection does
      // not.
      return !(e.getCause() instanceof EOFException);
    } catch (IOException _) {
      return false;
    }
  }
}
