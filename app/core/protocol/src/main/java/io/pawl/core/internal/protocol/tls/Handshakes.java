// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import com.google.common.base.CharMatcher;
import com.google.common.base.Throwables;
import java.io.EOFException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;

/// Finds out why a TLS handshake has failed, or why one would fail with a given certificate.
public final class Handshakes {
  /// Holds all messages that one end sends before it waits for the other, each of which the JDK
  /// limits to 32 KiB.
  private static final int BUFFER_BYTES = 128 << 10;

  private Handshakes() {}

  /// Returns why a handshake was refused, or empty for other failures, such as a disconnection.
  public static Optional<String> refusal(Throwable failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    if (causes.stream().anyMatch(e -> e instanceof EOFException || e instanceof SocketException)) {
      return Optional.empty();
    }
    return causes.stream()
        .filter(SSLHandshakeException.class::isInstance)
        .findFirst()
        .map(reason -> CharMatcher.is('.').trimTrailingFrom(String.valueOf(reason.getMessage())));
  }

  /// Runs a mutual handshake in memory, with the same identity at both ends. This applies exactly
  /// the rules that a peer does: for the chain, the key usages and the host name.
  ///
  /// @return why it failed, or empty if it succeeded
  static Optional<String> withItself(TlsIdentity identity, String host) {
    SSLContext tls = new Credentials(() -> identity, () -> identity).context();
    SSLEngine client = tls.createSSLEngine(host, /* peerPort= */ -1);
    client.setUseClientMode(true);
    SSLParameters parameters = client.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    client.setSSLParameters(parameters);
    SSLEngine server = tls.createSSLEngine();
    server.setUseClientMode(false);
    server.setNeedClientAuth(true);
    ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    try {
      client.beginHandshake();
      server.beginHandshake();
      while (advance(client, toClient, toServer) || advance(server, toServer, toClient)) {
        // Continue until neither end can make progress.
      }
      // Throws unless the handshake is complete.
      server.getSession().getPeerCertificates();
      return Optional.empty();
    } catch (SSLException e) {
      return Optional.of(refusal(e).orElseGet(e::toString));
    }
  }

  /// Takes one step of a handshake. Returns false if it is over, or waits for the other end.
  private static boolean advance(SSLEngine engine, ByteBuffer in, ByteBuffer out)
      throws SSLException {
    return switch (engine.getHandshakeStatus()) {
      case NEED_TASK -> {
        engine.getDelegatedTask().run();
        yield true;
      }
      case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out).getStatus() == Status.OK;
      case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
        ByteBuffer plaintext = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        Status status = engine.unwrap(in.flip(), plaintext).getStatus();
        in.compact();
        yield status == Status.OK;
      }
      case FINISHED, NOT_HANDSHAKING -> false;
    };
  }
}
