// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannel;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The open connections. Keeps a node within its memory, whatever callers send, and lets others
 * through: if a limit is reached, a connection is closed, and its caller can connect again.
 */
final class Connections {
  static final int MAX = 1024;
  private static final long BYTES_MIN = 32L << 20;

  private final long bytesMax = Math.max(BYTES_MIN, Runtime.getRuntime().maxMemory() / 8);
  private final AtomicLong bytes = new AtomicLong();
  private final Set<Watched> open = ConcurrentHashMap.newKeySet();

  /** What a connection does, and how long it may take. */
  private enum Phase {
    /** Between two requests. */
    IDLE(300),
    /** A request has begun, or the connection is new. */
    READING(30),
    /** The request is complete. Its answer has a deadline of its own. */
    ANSWERING(Long.MAX_VALUE),
    /** The caller has not read the answer yet. */
    WRITING(30);

    private final long nanosMax;

    Phase(long secondsMax) {
      this.nanosMax = TimeUnit.SECONDS.toNanos(secondsMax);
    }
  }

  /** Adds a connection. The handler sees every byte, before TLS. */
  Watched watch(SocketChannel channel) {
    Watched added = new Watched(channel);
    open.add(added);
    channel
        .closeFuture()
        .addListener(
            closed -> {
              open.remove(added);
              added.use(0);
            });
    if (open.size() > MAX) {
      closeOldest(added);
    }
    return added;
  }

  /**
   * Of all machines, the one with the most connections loses the one that it used least recently,
   * and one that waits for an answer only if there is no other.
   */
  private void closeOldest(Watched added) {
    Map<InetAddress, Long> perHost = open.stream().collect(groupingBy(Watched::host, counting()));
    open.stream()
        .filter(each -> each != added)
        .min(
            Comparator.<Watched, Long>comparing(each -> -perHost.getOrDefault(each.host(), 0L))
                .thenComparing(each -> each.phase == Phase.ANSWERING)
                .thenComparing(each -> each.sinceNanos))
        .ifPresent(Watched::close);
  }

  private void closeLargest() {
    open.stream().max(comparing(each -> each.used)).ifPresent(Watched::close);
  }

  /** Closes what takes too long at this time of {@link System#nanoTime}. */
  void closeSlow(long now) {
    open.stream()
        .filter(each -> now - each.sinceNanos > each.phase.nanosMax)
        .forEach(Watched::close);
  }

  /** One connection, and the memory that its request and response use. */
  final class Watched extends ChannelDuplexHandler {
    private final SocketChannel channel;
    private volatile Phase phase = Phase.READING;
    private volatile long sinceNanos = System.nanoTime();
    private volatile long used;

    private Watched(SocketChannel channel) {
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
        use(used + ((ByteBuf) received).readableBytes());
      }
      context.fireChannelRead(received);
    }

    /**
     * Ignores the decoders, which want to read the rest of the next request while this one is
     * answered.
     */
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

    /** The request is complete. */
    void answering() {
      enter(Phase.ANSWERING);
    }

    /** The response, or a part of it, is on its way. */
    void writing(int length) {
      use(used + length);
      enter(Phase.WRITING);
    }

    /** The caller has read a part of a response, and the next one may take long. */
    void streaming() {
      use(0);
      enter(Phase.ANSWERING);
    }

    /** The caller has read the response. */
    void idle() {
      use(0);
      enter(Phase.IDLE);
    }

    private void use(long now) {
      long change = now - used;
      used = now;
      if (bytes.addAndGet(change) > bytesMax && change > 0) {
        closeLargest();
      }
    }

    private void close() {
      channel.close();
    }
  }
}
