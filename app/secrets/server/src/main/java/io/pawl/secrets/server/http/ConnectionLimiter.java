// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import com.google.common.primitives.Ints;
import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.pawl.ports.support.FairSet;
import io.pawl.secrets.server.pipeline.Account;
import io.pawl.secrets.server.pipeline.MemoryBudget;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Divides the heap between the open connections and their requests, and times connections out.
 *
 * <p>A connection belongs to the account of its latest request. When there are too many, the
 * account that has the most loses its oldest, so that new clients can still get through. Anonymous
 * connections have a limit of their own, and never displace authenticated ones.
 */
final class ConnectionLimiter {
  /** The heap for each authenticated connection, most of which is left for other uses. */
  private static final long HEAP_PER_CONNECTION = 48 << 10;

  private static final int AUTHENTICATED_PER_ANONYMOUS = 4;

  /** File descriptors reserved for the store, the log and connections to other members. */
  private static final long RESERVED_DESCRIPTORS = 1024;

  /** The input that any connection may hold: enough for a TLS handshake or a request head. */
  private static final long FREE_INPUT_BYTES = 8 << 10;

  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  private final MemoryBudget requests;

  /** The budget for buffered input, separate so that a request can be read just to refuse it. */
  private final MemoryBudget input;

  private final FairSet<Account, Channel> authenticated;
  private final FairSet<Account, Channel> anonymous;
  private final Set<Tracked> open = ConcurrentHashMap.newKeySet();

  private volatile boolean keepsAlive = true;

  /** The phase of a connection, its timeout, and its timeout during a shutdown. */
  enum Phase {
    /** Between requests. During a shutdown, a busy client's next request may be on its way. */
    IDLE(Duration.ofMinutes(5), Duration.ofMillis(50)),
    /** Reading a request, or waiting for the first one. */
    READING(Duration.ofSeconds(30), Duration.ofSeconds(5)),
    /** Processing a request, for which the pipeline enforces a deadline. */
    PROCESSING(FOREVER, FOREVER),
    /** Waiting for the next chunk of a stream, which the client can resume on another member. */
    STREAMING(FOREVER, Duration.ZERO),
    /** Waiting for the client to read the response. */
    WRITING(Duration.ofSeconds(30), Duration.ofSeconds(5));

    private final Duration timeout;
    private final Duration drainTimeout;

    Phase(Duration timeout, Duration drainTimeout) {
      this.timeout = timeout;
      this.drainTimeout = drainTimeout;
    }
  }

  /**
   * @param heap the maximum size of the heap, in bytes
   * @param descriptors how many files the process may open
   */
  ConnectionLimiter(long heap, long descriptors) {
    requests = new MemoryBudget(heap / 4);
    input = new MemoryBudget(heap / 16);
    long sockets = Math.max(descriptors / 2, descriptors - RESERVED_DESCRIPTORS);
    long maxAnonymous =
        Math.min(
            heap / HEAP_PER_CONNECTION / AUTHENTICATED_PER_ANONYMOUS,
            sockets / (AUTHENTICATED_PER_ANONYMOUS + 1));
    anonymous = new FairSet<>(Ints.saturatedCast(maxAnonymous));
    authenticated = new FairSet<>(Ints.saturatedCast(maxAnonymous * AUTHENTICATED_PER_ANONYMOUS));
  }

  static ConnectionLimiter forThisProcess() {
    return new ConnectionLimiter(
        Runtime.getRuntime().maxMemory(),
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Long.MAX_VALUE);
  }

  /** Tracks a connection. The returned handler must come before TLS, so that it sees every byte. */
  Tracked track(Channel channel, String address) {
    Tracked added = new Tracked(channel, Account.anonymous(address));
    open.add(added);
    added.join();
    channel
        .closeFuture()
        .addListener(
            closed -> {
              open.remove(added);
              added.leave();
            });
    return added;
  }

  /** Closes the connections that have timed out as of this {@link System#nanoTime}. */
  void closeTimedOut(long now) {
    closeOlderThan(phase -> phase.timeout, now);
  }

  /** Makes each connection's next response its last. */
  void disableKeepAlive() {
    keepsAlive = false;
  }

  /**
   * Closes the connections that a shutdown need not wait for, and returns whether all are closed.
   */
  boolean drain(long now) {
    closeOlderThan(phase -> phase.drainTimeout, now);
    return open.isEmpty();
  }

  private void closeOlderThan(Function<Phase, Duration> timeout, long now) {
    open.stream()
        // The phase is read first, so that an old phase's start cannot be paired with a new phase.
        .filter(each -> timeout.apply(each.phase).toNanos() < now - each.sinceNanos)
        .forEach(each -> each.channel.close());
  }

  /** One connection. Its methods run on the connection's event loop, while it is open. */
  final class Tracked extends ChannelDuplexHandler {
    private final Channel channel;
    private volatile Phase phase = Phase.READING;
    private volatile long sinceNanos = System.nanoTime();
    private Lease inputLease;

    /** Bytes received since the last decoded part of a request. The TLS engine may hold them. */
    private long undecodedBytes;

    private Tracked(Channel channel, Account account) {
      this.channel = channel;
      this.inputLease = input.open(account);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object received) {
      if (phase == Phase.IDLE) {
        enter(Phase.READING);
      }
      undecodedBytes += ((ByteBuf) received).readableBytes();
      context.fireChannelRead(received);
    }

    /** Drops read requests while reading is suspended, because Netty's decoders keep asking. */
    @Override
    public void read(ChannelHandlerContext context) {
      if (channel.config().isAutoRead()) {
        context.read();
      }
    }

    void enter(Phase next) {
      sinceNanos = System.nanoTime();
      phase = next;
    }

    /** Moves the connection to the account of a new request, and returns that request's lease. */
    Lease beginRequest(Account account) {
      if (phase == Phase.IDLE) {
        enter(Phase.READING);
      }
      if (!account.equals(inputLease.account())) {
        leave();
        inputLease = input.open(account);
        join();
      }
      return requests.open(account);
    }

    boolean mayKeepAlive() {
      return keepsAlive;
    }

    void decoded() {
      undecodedBytes = 0;
    }

    /** Charges for the input that the decoders hold. Returns false if that exceeds the budget. */
    boolean tryHoldInput(long bytes) {
      return inputLease.tryResize(Math.max(0, bytes + undecodedBytes - FREE_INPUT_BYTES));
    }

    private void join() {
      peers().add(inputLease.account(), channel).ifPresent(Channel::close);
    }

    private void leave() {
      peers().remove(inputLease.account(), channel);
      inputLease.release();
    }

    private FairSet<Account, Channel> peers() {
      return inputLease.account().isAnonymous() ? anonymous : authenticated;
    }
  }
}
