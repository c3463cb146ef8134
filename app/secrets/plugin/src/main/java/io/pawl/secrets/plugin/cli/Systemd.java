// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import io.pawl.core.internal.node.Obstacle;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.monitor.ReadinessProblem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells systemd when a node has started, as sd_notify(3) describes. {@code systemctl start} waits
 * for that, and fails if the process exits first.
 *
 * @param socket the path of systemd's socket, or its abstract name after an {@code @}
 * @param grace how long a member waits for its quorum
 */
record Systemd(String socket, Duration grace) {
  private static final Logger LOG = LoggerFactory.getLogger(Systemd.class);
  private static final Duration GRACE = Duration.ofSeconds(15);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** Returns empty unless systemd expects a notification from this process. */
  static Optional<Systemd> fromEnvironment() {
    return Optional.ofNullable(System.getenv("NOTIFY_SOCKET"))
        .map(socket -> new Systemd(socket, GRACE));
  }

  /**
   * Waits until the node is ready, and then reports that it has started, unless it has halted.
   * Meanwhile, {@code systemctl status} shows what the node is waiting for.
   *
   * <p>Readiness can depend on the operator's next command, which may initialize the cluster or
   * start the rest of a quorum. A node that knows of no database has therefore started too, as has
   * a member that stays without a quorum for the grace period. A node that knows of a database, but
   * has no data, has not started until it has joined.
   */
  void notifyWhenStarted(RunningNode node) {
    Stopwatch withoutQuorum = Stopwatch.createStarted();
    List<String> reported = List.of();
    while (node.haltCause().isEmpty()) {
      Obstacle obstacle = node.obstacle();
      if (obstacle != Obstacle.NO_QUORUM) {
        withoutQuorum.reset().start();
      }
      List<String> problems = ReadinessProblem.messagesOf(node.vitals().problems());
      boolean hasStarted =
          switch (obstacle) {
            case NONE -> problems.isEmpty();
            case NO_CLUSTER -> true;
            case NO_QUORUM -> withoutQuorum.elapsed().compareTo(grace) >= 0;
          };
      if (hasStarted) {
        // Clears the status, because nothing updates it from now on.
        send("STATUS=\nREADY=1");
        return;
      }
      if (!problems.equals(reported)) {
        // A line break would start another assignment.
        send("STATUS=" + String.join(" ", problems).replaceAll("\\R", " "));
        reported = problems;
      }
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
  }

  /** Uses Netty, because the JDK cannot send a datagram to a Unix domain socket. */
  private void send(String message) {
    if (!Epoll.isAvailable()) {
      logFailure(Epoll.unavailabilityCause());
      return;
    }
    EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    try {
      DomainSocketAddress address = new DomainSocketAddress(socket.replaceFirst("^@", "\0"));
      ChannelFuture result =
          new Bootstrap()
              .group(thread)
              .channel(EpollDomainDatagramChannel.class)
              .handler(new ChannelInboundHandlerAdapter())
              .connect(address)
              .awaitUninterruptibly();
      if (result.isSuccess()) {
        result =
            result
                .channel()
                .writeAndFlush(Unpooled.copiedBuffer(message, UTF_8))
                .awaitUninterruptibly();
      }
      if (!result.isSuccess()) {
        logFailure(result.cause());
      }
    } finally {
      thread.shutdownGracefully(0, 0, SECONDS);
    }
  }

  private void logFailure(Throwable cause) {
    LOG.error(
        "Cannot notify systemd at {}: {}. Set Type=exec with `systemctl edit`, or the start never completes.",
        socket,
        cause.toString());
  }
}
