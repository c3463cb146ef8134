// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.pawl.ports.testkit.Deadline;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Forwards TCP connections on loopback. It can make them as slow to open as a cold TLS handshake,
 * stall them as a firewall does, or break them.
 */
final class SlowProxy implements AutoCloseable {
  private final ServerSocket listener =
      new ServerSocket(0, 0, InetAddresses.forString("127.0.0.1"));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HostAndPort target;
  private volatile Duration delay = Duration.ZERO;
  private volatile CompletableFuture<?> resumed = CompletableFuture.completedFuture(null);
  private final AtomicLong bytesUntilStall = new AtomicLong(Long.MAX_VALUE);
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();

  SlowProxy(String target) throws IOException {
    this.target = HostAndPort.fromString(target);
    inBackground(this::accept);
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  void delayNewConnections(Duration newDelay) {
    delay = newDelay;
  }

  /** Holds back all bytes, in both directions, until {@link #resume}. */
  void stall() {
    resumed = new CompletableFuture<>();
  }

  /** Stalls once this many more bytes have passed. */
  void stallAfter(long bytes) {
    bytesUntilStall.set(bytes);
  }

  void awaitStall() {
    Deadline.await(() -> "the proxy stalls", () -> !resumed.isDone());
  }

  void resume() {
    resumed.complete(null);
  }

  /** Closes the open connections. */
  void disconnect() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
  }

  private long accept() throws IOException, InterruptedException {
    try (Socket client = listener.accept()) {
      clients.add(client);
      inBackground(this::accept);
      Thread.sleep(delay.toMillis());
      try (Socket server = new Socket(listener.getInetAddress(), target.getPort())) {
        inBackground(() -> copy(server, client));
        return copy(client, server);
      }
    }
  }

  private long copy(Socket from, Socket to) throws IOException {
    try (to) {
      return from.getInputStream().transferTo(stalling(to.getOutputStream()));
    }
  }

  private OutputStream stalling(OutputStream target) {
    return new FilterOutputStream(target) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        long remaining = bytesUntilStall.getAndAdd(-length);
        if (remaining >= 0 && remaining < length) {
          stall();
        }
        resumed.join();
        out.write(bytes, offset, length);
      }
    };
  }

  /** Ignores a failure, which only means that a socket has been closed. */
  private void inBackground(Callable<?> task) {
    var unused = threads.submit(task);
  }

  @Override
  public void close() throws IOException {
    resume();
    listener.close();
    threads.shutdownNow();
  }
}
