// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class ConnectionLimiterTest {
  private static final EventLoopGroup EVENT_LOOP =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

  private final ConnectionLimiter connections = new ConnectionLimiter();

  @AfterAll
  static void close() {
    EVENT_LOOP.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  /** Returns whether a connection is still open after the given time in the given phase. */
  private boolean isOpenAfter(long seconds, Consumer<ConnectionLimiter.Tracked> phase) {
    NioSocketChannel channel = new NioSocketChannel();
    EVENT_LOOP.register(channel).syncUninterruptibly();
    phase.accept(connections.track(channel));
    connections.closeTimedOut(System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
    // Runs on the event loop after any task that closes the channel.
    return channel.eventLoop().submit(channel::isOpen).syncUninterruptibly().getNow();
  }

  @Test
  void slow_and_idle_connections_time_out() {
    assertThat(isOpenAfter(29, reading -> {})).isTrue();
    assertThat(isOpenAfter(31, reading -> {})).isFalse();
    assertThat(isOpenAfter(31, writing -> writing.writing(1))).isFalse();
    assertThat(isOpenAfter(299, ConnectionLimiter.Tracked::idle)).isTrue();
    assertThat(isOpenAfter(301, ConnectionLimiter.Tracked::idle)).isFalse();
    assertThat(isOpenAfter(100_000, ConnectionLimiter.Tracked::processing)).isTrue();
  }
}
