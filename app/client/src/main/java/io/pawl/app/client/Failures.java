// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.base.Throwables;
import io.pawl.app.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Says why a request failed, and what to do. */
public final class Failures {
  private static final int PROBE_MILLIS = 500;

  private Failures() {}

  /** The problem that a response describes. */
  public static Fault in(HttpResponse<byte[]> response) {
    try {
      return of(Json.readAnswer(response.body(), Api.Problem.class));
    } catch (Fault malformed) {
      return new Fault(
          Sentinel.REQUEST_MALFORMED,
          "%s answers with status %s, and not like a member of Pawl."
              .formatted(response.uri(), response.statusCode()));
    }
  }

  static Fault of(Api.Problem problem) {
    return Sentinel.named(problem.sentinel())
        .map(sentinel -> new Fault(sentinel, problem.detail()))
        .orElseGet(
            () ->
                new Fault(
                    Sentinel.REQUEST_MALFORMED, problem.sentinel() + ": " + problem.detail()));
  }

  /** Why there is no response. The member may have received the request. */
  static Fault of(URI member, IOException failure, boolean isRead) {
    // A member that ends during the handshake refuses no certificate.
    boolean hasEnded =
        cause(failure, EOFException.class)
            .or(() -> cause(failure, SocketException.class))
            .isPresent();
    Optional<Throwable> tls = hasEnded ? Optional.empty() : cause(failure, SSLException.class);
    if (tls.isPresent()) {
      Throwable reason = cause(failure, CertificateException.class).orElse(tls.get());
      return new Fault(
          tls.get() instanceof SSLHandshakeException
              ? Sentinel.NOT_AUTHENTICATED
              : Sentinel.TLS_REQUIRED,
          "%s: %s".formatted(member, reason.getMessage()),
          failure);
    }
    if (failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException) {
      return new Fault(Sentinel.NO_LEADER, "%s cannot be reached.".formatted(member), failure);
    }
    return new Fault(
        isRead ? Sentinel.NO_LEADER : Sentinel.OUTCOME_UNKNOWN,
        "%s does not answer: %s.".formatted(member, failure.getMessage()),
        failure);
  }

  private static Optional<Throwable> cause(IOException failure, Class<?> type) {
    return Throwables.getCausalChain(failure).stream().filter(type::isInstance).findFirst();
  }

  /** Whether no member can accept the request before someone changes certificates or addresses. */
  static boolean isLasting(Fault failure) {
    return failure.sentinel() == Sentinel.NOT_AUTHENTICATED
        || failure.sentinel() == Sentinel.TLS_REQUIRED;
  }

  /**
   * Whether a server has closed a connection without TLS because it has TLS. It does not say so
   * itself.
   */
  static boolean isForWantOfTls(URI server, IOException failure) {
    if (!server.getScheme().equals("http")
        || failure instanceof ConnectException
        || failure instanceof HttpTimeoutException) {
      return false;
    }
    try (SSLSocket socket = (SSLSocket) SSLSocketFactory.getDefault().createSocket()) {
      socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), PROBE_MILLIS);
      socket.setSoTimeout(PROBE_MILLIS);
      socket.startHandshake();
      return true;
    } catch (SSLHandshakeException e) {
      // It has sent a certificate that is not trusted here, or closed the connection again.
      return !(e.getCause() instanceof EOFException);
    } catch (IOException e) {
      return false;
    }
  }
}
