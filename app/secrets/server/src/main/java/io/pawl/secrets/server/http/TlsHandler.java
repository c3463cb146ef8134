// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Throwables;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.PeerTrust;
import io.pawl.ports.support.WarningLimit;
import io.pawl.secrets.server.pipeline.Account;
import io.pawl.secrets.server.pipeline.Caller.Certificate;
import io.pawl.secrets.server.pipeline.FairQueue;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's end of a TLS connection. Netty releases its engine when the connection closes. */
final class TlsHandler extends SslHandler {
  private static final Logger LOG = LoggerFactory.getLogger(TlsHandler.class);

  /** An ordinary certificate chain is part of the fixed cost of a connection. */
  private static final long FREE_CHAIN_BYTES = 8 << 10;

  /**
   * The JDK's limit. BoringSSL completes the handshake of a longer chain without verifying the
   * excess, so such a connection is closed at its first request.
   */
  private static final int MAX_CHAIN_LENGTH = 10;

  private final Credentials members;
  private final PeerTrust trust;
  private final PeerTrust membership;
  private final Executor loopTurns;
  private Turn turn = Turn.NONE;
  private boolean isMember;
  private int chainLength;
  private long chainBytes;

  private enum Turn {
    NONE,
    REQUESTED,
    GRANTED
  }

  /**
   * Creates the handlers of one server, and schedules their handshakes, each of which can take
   * milliseconds of CPU time. Client addresses take turns, and a connection that closes gives up
   * its place.
   */
  static final class Factory {
    /** How many handshake steps of one address may be queued on the event loops. */
    static final int LOOP_WINDOW = 8;

    private final TlsEngines engines;
    private final Credentials members;
    private final Executor pool;
    private final FairQueue poolQueue;
    private final FairQueue loopQueue = new FairQueue(LOOP_WINDOW);
    private final WarningLimit warnings = new WarningLimit();

    Factory(TlsEngines engines, Credentials members, Executor pool, int poolSize) {
      this.engines = engines;
      this.members = members;
      this.pool = pool;
      this.poolQueue = new FairQueue(poolSize);
    }

    TlsHandler create(Channel channel, Account account) {
      TlsHandler handler =
          new TlsHandler(
              engines.newPeerTrust(),
              engines.create(channel.alloc()),
              members,
              inTurn(poolQueue, pool, channel, account),
              inTurn(loopQueue, channel.eventLoop(), channel, account));
      handler.handshakeFuture().addListener(done -> logRefusedCertificate(account, done.cause()));
      return handler;
    }

    /** Logs why a certificate was refused, because TLS does not tell the client. */
    private void logRefusedCertificate(Account source, @Nullable Throwable failure) {
      if (failure == null) {
        return;
      }
      Throwables.getCausalChain(failure).stream()
          .filter(CertificateException.class::isInstance)
          .findFirst()
          .map(Throwable::getMessage)
          .filter(reason -> warnings.permits(source, reason))
          .ifPresent(
              reason -> LOG.warn("Refused a certificate from {}: {}", source.address(), reason));
    }

    private static Executor inTurn(
        FairQueue queue, Executor executor, Channel channel, Account account) {
      return task -> {
        Runnable unlessClosed =
            () -> {
              if (channel.isOpen()) {
                task.run();
              }
            };
        CompletableFuture<Void> step =
            queue.submit(
                account, 1, executor, () -> CompletableFuture.runAsync(unlessClosed, executor));
        ChannelFutureListener cancel = closed -> step.cancel(false);
        channel.closeFuture().addListener(cancel);
        var unused = step.thenRun(() -> channel.closeFuture().removeListener(cancel));
      };
    }
  }

  private TlsHandler(
      PeerTrust trust,
      SSLEngine engine,
      Credentials members,
      Executor poolTurns,
      Executor loopTurns) {
    super(engine, poolTurns);
    this.trust = trust;
    this.membership = members.newPeerTrust();
    this.members = members;
    this.loopTurns = loopTurns;
    // By default, the input buffer of an upload grows to 16 reads before it is compacted.
    setDiscardAfterReads(1);
    handshakeFuture().addListener(done -> measureChain());
  }

  /**
   * BoringSSL delegates most of a handshake to the pool, but not a TLS 1.2 key exchange or the
   * response to a second ClientHello. Its input waits for a turn, so that a burst of those cannot
   * stall the event loop.
   */
  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws SSLException {
    checkTrust();
    if (handshakeFuture().isDone()
        || turn == Turn.GRANTED
        || !(engine() instanceof ReferenceCountedOpenSslEngine)) {
      super.decode(context, in, out);
    } else if (turn == Turn.NONE) {
      turn = Turn.REQUESTED;
      loopTurns.execute(() -> takeTurn(context));
    }
  }

  /** Checks the output too, because the client of a stream sends nothing. */
  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
      throws Exception {
    try {
      checkTrust();
    } catch (SSLException e) {
      ReferenceCountUtil.release(message);
      throw e;
    }
    super.write(context, message, promise);
  }

  /** Throws if the client's CA has been removed, or is no longer a CA of members. */
  private void checkTrust() throws SSLException {
    if (chainLength > 0) {
      trust.check(engine());
    }
    if (isMember) {
      membership.check(engine());
    }
  }

  private void takeTurn(ChannelHandlerContext context) {
    turn = Turn.GRANTED;
    try {
      channelRead(context, Unpooled.EMPTY_BUFFER);
      channelReadComplete(context);
    } catch (Exception e) {
      context.fireExceptionCaught(e);
    } finally {
      turn = Turn.NONE;
    }
  }

  /**
   * The client's certificate. Only meaningful after the handshake.
   *
   * @throws IllegalStateException if its chain is too long, or no longer trusted
   */
  Optional<Certificate> certificate() {
    checkState(
        chainLength <= MAX_CHAIN_LENGTH, "The certificate chain exceeds the maximum length.");
    SSLSession session = engine().getSession();
    isMember = members.trustsPeer(session);
    try {
      // The CAs may have changed during the handshake, or just now.
      checkTrust();
    } catch (SSLException e) {
      throw new IllegalStateException(e);
    }
    return Credentials.peerName(session)
        .map(
            name ->
                new Certificate(
                    name.value(),
                    isMember,
                    Credentials.peerExpiry(session).orElseThrow().toEpochMilli()));
  }

  /** The memory that holds an incomplete record, and an unusually long certificate chain. */
  long footprint() {
    return internalBuffer().capacity() + Math.max(0, chainBytes - FREE_CHAIN_BYTES);
  }

  private void measureChain() throws CertificateEncodingException {
    try {
      var chain = engine().getSession().getPeerCertificates();
      chainLength = chain.length;
      for (var certificate : chain) {
        chainBytes += certificate.getEncoded().length;
      }
    } catch (SSLPeerUnverifiedException ignored) {
      // The client sent no certificate.
    }
  }
}
