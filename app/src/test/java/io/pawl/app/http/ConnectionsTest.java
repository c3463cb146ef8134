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

final class ConnectionsTest {
  private static final EventLoopGroup THREAD =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

  private final Connections connections = new Connections();

  @AfterAll
  static void close() {
    THREAD.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  /** Returns whether a connection is still open after the given time in the given phase. */
  private boolean isOpenAfter(long seconds, Consumer<Connections.Watched> phase) {
    NioSocketChannel channel = new NioSocketChannel();
    THREAD.register(channel).syncUninterruptibly();
    phase.accept(connections.watch(channel));
    connections.closeSlow(System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
    // Runs on the event loop after any task that closes the channel.
    return channel.eventLoop().submit(channel::isOpen).syncUninterruptibly().getNow();
  }

  @Test
  void slow_and_idle_connections_time_out() {
    assertThat(isOpenAfter(29, reading -> {})).isTrue();
    assertThat(isOpenAfter(31, reading -> {})).isFalse();
    assertThat(isOpenAfter(31, writing -> writing.writing(1))).isFalse();
    assertThat(isOpenAfter(299, Connections.Watched::idle)).isTrue();
    assertThat(isOpenAfter(301, Connections.Watched::idle)).isFalse();
    assertThat(isOpenAfter(100_000, Connections.Watched::answering)).isTrue();
  }
}
