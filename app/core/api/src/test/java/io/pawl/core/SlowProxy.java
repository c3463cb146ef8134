// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.Deadline;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/// Forwards TCP connections on loopback. It can make them as slow to open as a cold TLS handshake,
/// stall them as a firewall does, break them, or record them.
final class SlowProxy implements AutoCloseable {
  private final ServerSocket listener =
      new ServerSocket(0, 0, InetAddresses.forString("127.0.0.1"));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HostAndPort target;
  private volatile Duration delay = Duration.ZERO;
  private volatile CompletableFuture<?> resumed = CompletableFuture.completedFuture(null);
  private final AtomicLong bytesUntilStall = new AtomicLong(Long.MAX_VALUE);
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final boolean isRecording;

  /// One for each direction of each connection.
  private final Queue<ByteArrayOutputStream> recordings = new ConcurrentLinkedQueue<>();

  SlowProxy(String target) throws IOException {
    this(target, /* isRecording= */ false);
  }

  private SlowProxy(String target, boolean isRecording) throws IOException {
    this.target = HostAndPort.fromString(target);
    this.isRecording = isRecording;
    inBackground(this::accept);
  }

  /// Returns a proxy that keeps all traffic in memory, for [#hasSeen].
  static SlowProxy recording(String target) throws IOException {
    return new SlowProxy(target, /* isRecording= */ true);
  }

  /// Whether these bytes have passed, in either direction.
  boolean hasSeen(Bytes bytes) {
    return timesSeen(bytes) > 0;
  }

  int timesSeen(Bytes bytes) {
    Splitter splitter = Splitter.on(new String(bytes.toArray(), ISO_8859_1));
    return recordings.stream()
        .mapToInt(it -> splitter.splitToList(it.toString(ISO_8859_1)).size() - 1)
        .sum();
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  void delayNewConnections(Duration newDelay) {
    delay = newDelay;
  }

  /// Holds back all bytes, in both directions, until [#resume].
  void stall() {
    resumed = new CompletableFuture<>();
  }

  /// Stalls once this many more bytes have passed.
  void stallAfter(long bytes) {
    bytesUntilStall.set(bytes);
  }

  void awaitStall() {
    Deadline.await(() -> "the proxy stalls", () -> !resumed.isDone());
  }

  void resume() {
    resumed.complete(null);
  }

  /// Closes the open connections.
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
      return from.getInputStream().transferTo(forwarding(to.getOutputStream()));
    }
  }

  private OutputStream forwarding(OutputStream target) {
    ByteArrayOutputStream recording = new ByteArrayOutputStream();
    recordings.add(recording);
    return new FilterOutputStream(target) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        long remaining = bytesUntilStall.getAndAdd(-length);
        if (remaining >= 0 && remaining < length) {
          stall();
        }
        resumed.join();
        if (isRecording) {
          recording.write(bytes, offset, length);
        }
        out.write(bytes, offset, length);
      }
    };
  }

  /// Ignores a failure, which only means that a socket has been closed.
  private void inBackground(Callable<?> task) {
    threads.submit(task);
  }

  @Override
  public void close() throws IOException {
    resume();
    listener.close();
    threads.shutdownNow();
  }
}
