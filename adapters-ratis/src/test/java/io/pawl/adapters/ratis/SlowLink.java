// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.util.concurrent.RateLimiter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.apache.ratis.util.function.CheckedRunnable;

/// A TCP proxy on the loopback interface. Its connections share a limited inbound bandwidth.
final class SlowLink implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicLong delivered = new AtomicLong();
  private final ServerSocket listener;
  private final RateLimiter bandwidth;

  SlowLink(int port, int targetPort, int bytesPerSecond) throws IOException {
    this.listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    this.bandwidth = RateLimiter.create(bytesPerSecond);
    start(() -> {
      while (true) {
        Socket client = listener.accept();
        start(() -> serve(client, targetPort));
      }
    });
  }

  /// Returns the number of bytes that have reached the target.
  long delivered() {
    return delivered.get();
  }

  private void serve(Socket client, int targetPort) throws IOException {
    try (client;
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
      start(() -> forward(target, client, length -> {}));
      forward(client, target, this::transmit);
    }
  }

  private void transmit(int length) {
    bandwidth.acquire(length);
    delivered.addAndGet(length);
  }

  private static void forward(Socket source, Socket target, IntConsumer pace) throws IOException {
    try (source;
        target) {
      target.setTcpNoDelay(true);
      byte[] buffer = new byte[8192];
      for (int length; (length = source.getInputStream().read(buffer)) > 0; ) {
        pace.accept(length);
        target.getOutputStream().write(buffer, 0, length);
      }
    }
  }

  private void start(CheckedRunnable<IOException> task) {
    threads.execute(() -> {
      try {
        task.run();
      } catch (IOException closed) {
        // One side closed its socket, which also closes the other side.
      }
    });
  }

  /// Stops accepting connections. The open ones end when the members close them.
  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdown();
  }
}
