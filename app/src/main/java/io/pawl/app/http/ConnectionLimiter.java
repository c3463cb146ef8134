// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import static java.util.Comparator.comparing;

import com.google.common.primitives.Ints;
import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannel;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the open connections and bounds their number and memory. When a limit is reached, an
 * existing connection is closed, so that new clients can still get through.
 */
final class ConnectionLimiter {
  /** The heap that allows one connection. Connections take about a third of it. */
  private static final long HEAP_PER_CONNECTION = 48 << 10;

  /** Left to the store, the log and the other members. */
  private static final long RESERVED_DESCRIPTORS = 1024;

  private static final long MIN_MEMORY_LIMIT = 32L << 20;

  private final long memoryLimit = Math.max(MIN_MEMORY_LIMIT, Runtime.getRuntime().maxMemory() / 8);
  private final AtomicLong bytes = new AtomicLong();
  private final Set<Tracked> open = ConcurrentHashMap.newKeySet();
  private final FairSet<InetAddress, Tracked> byHost = new FairSet<>(maxConnections());

  /** The phase of a connection, and its timeout in seconds. */
  private enum Phase {
    /** Between requests. */
    IDLE(300),
    /** Reading a request, or waiting for the first one. */
    READING(30),
    /** Processing a request, for which the pipeline enforces a deadline. */
    PROCESSING(Long.MAX_VALUE),
    /** Waiting for the client to read the response. */
    WRITING(30);

    private final long timeoutNanos;

    Phase(long timeoutSeconds) {
      this.timeoutNanos = TimeUnit.SECONDS.toNanos(timeoutSeconds);
    }
  }

  /** Tracks a connection. The returned handler must come before TLS, so that it sees every byte. */
  Tracked track(SocketChannel channel) {
    Tracked added = new Tracked(channel);
    InetAddress host = added.host();
    open.add(added);
    byHost.add(host, added).ifPresent(Tracked::close);
    channel
        .closeFuture()
        .addListener(
            closed -> {
              open.remove(added);
              byHost.remove(host, added);
              added.setUsed(0);
            });
    return added;
  }

  private static int maxConnections() {
    long descriptors =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Long.MAX_VALUE;
    return Ints.saturatedCast(
        Math.min(
            Runtime.getRuntime().maxMemory() / HEAP_PER_CONNECTION,
            Math.max(descriptors / 2, descriptors - RESERVED_DESCRIPTORS)));
  }

  private void closeLargest() {
    open.stream().max(comparing(each -> each.used)).ifPresent(Tracked::close);
  }

  /** Closes the connections that have timed out as of this {@link System#nanoTime}. */
  void closeTimedOut(long now) {
    open.stream()
        .filter(each -> now - each.sinceNanos > each.phase.timeoutNanos)
        .forEach(Tracked::close);
  }

  /** One connection, and the memory that its request and response use. */
  final class Tracked extends ChannelDuplexHandler {
    private final SocketChannel channel;
    private volatile Phase phase = Phase.READING;
    private volatile long sinceNanos = System.nanoTime();
    private volatile long used;

    private Tracked(SocketChannel channel) {
      this.channel = channel;
    }

    InetAddress host() {
      return channel.remoteAddress() == null
          ? InetAddress.getLoopbackAddress()
          : channel.remoteAddress().getAddress();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object received) {
      if (phase == Phase.IDLE) {
        enter(Phase.READING);
      }
      if (phase == Phase.READING) {
        setUsed(used + ((ByteBuf) received).readableBytes());
      }
      context.fireChannelRead(received);
    }

    /** Suppresses reads during a request. Netty's decoders would otherwise buffer the next one. */
    @Override
    public void read(ChannelHandlerContext context) {
      if (phase == Phase.IDLE || phase == Phase.READING) {
        context.read();
      }
    }

    private void enter(Phase next) {
      sinceNanos = System.nanoTime();
      phase = next;
    }

    /** The request has been read completely. */
    void processing() {
      enter(Phase.PROCESSING);
    }

    /** A response or a chunk is being written. */
    void writing(int length) {
      setUsed(used + length);
      enter(Phase.WRITING);
    }

    /** The client has read a chunk, and the next one may be a long time coming. */
    void streaming() {
      setUsed(0);
      enter(Phase.PROCESSING);
    }

    /** The client has read the response. */
    void idle() {
      setUsed(0);
      enter(Phase.IDLE);
    }

    private void setUsed(long newUsed) {
      long change = newUsed - used;
      used = newUsed;
      if (bytes.addAndGet(change) > memoryLimit && change > 0) {
        closeLargest();
      }
    }

    private void close() {
      channel.close();
    }
  }
}
