// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A socket like the one on which systemd receives the notifications of a service. */
public final class NotifySocket implements AutoCloseable {
  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
  private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
  private final String path;
  private volatile String status = "";

  public NotifySocket(Path directory) {
    path = directory.resolve("notify").toString();
    new Bootstrap()
        .group(thread)
        .channel(EpollDomainDatagramChannel.class)
        .handler(new Receiver())
        .bind(new DomainSocketAddress(path))
        .syncUninterruptibly();
  }

  /** The value of {@code NOTIFY_SOCKET}. */
  public String path() {
    return path;
  }

  /** The text that {@code systemctl status} would show. */
  public String status() {
    return status;
  }

  /** Waits for the next notification other than a status. */
  public String take() throws InterruptedException {
    return Deadline.take(messages, "a notification");
  }

  public boolean isEmpty() {
    return messages.isEmpty();
  }

  @Override
  public void close() {
    thread.shutdownGracefully(0, 0, SECONDS).syncUninterruptibly();
  }

  private final class Receiver extends SimpleChannelInboundHandler<DomainDatagramPacket> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
      for (String line : packet.content().toString(UTF_8).lines().toList()) {
        if (line.startsWith("STATUS=")) {
          status = line.substring("STATUS=".length());
        } else {
          messages.add(line);
        }
      }
    }
  }
}
