// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.ssl.SslHandler;
import io.pawl.app.api.tls.Credentials;
import io.pawl.app.server.pipeline.Account;
import io.pawl.app.server.pipeline.Caller.Certificate;
import io.pawl.app.server.pipeline.FairQueue;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLSession;

/** The server's end of a TLS connection. */
final class TlsHandler extends SslHandler {
  private final Credentials members;

  /**
   * Runs handshakes, each of which takes milliseconds of CPU time and would stall an event loop.
   * Client addresses take turns, and a connection that closes gives up its place.
   */
  record Handshakes(Executor pool, FairQueue queue) {
    Executor executorFor(Channel channel, Account account) {
      return task -> {
        Runnable unlessClosed =
            () -> {
              if (channel.isOpen()) {
                task.run();
              }
            };
        CompletableFuture<Void> step =
            queue.submit(account, 1, pool, () -> CompletableFuture.runAsync(unlessClosed, pool));
        ChannelFutureListener cancel = closed -> step.cancel(false);
        channel.closeFuture().addListener(cancel);
        var unused = step.thenRun(() -> channel.closeFuture().removeListener(cancel));
      };
    }
  }

  TlsHandler(HttpServer.Tls tls, Executor handshakes) {
    super(tls.context().createSSLEngine(), handshakes);
    this.members = tls.members();
    engine().setUseClientMode(false);
    engine().setWantClientAuth(true);
    // By default, the input buffer of an upload grows to 16 reads before it is compacted.
    setDiscardAfterReads(1);
  }

  /** The client's certificate. Only meaningful after the handshake. */
  Optional<Certificate> certificate() {
    SSLSession session = engine().getSession();
    return Credentials.peerName(session)
        .map(
            name ->
                new Certificate(
                    name.value(),
                    members.trustsPeer(session),
                    Credentials.peerExpiry(session).orElseThrow().toEpochMilli()));
  }

  /** The memory that holds an incomplete record. */
  long footprint() {
    return internalBuffer().capacity();
  }
}
