// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.client.PawlClient;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Denial-of-service attacks against a node with a 256 MB heap. */
final class OverloadTest {
  private static final int MEGABYTE = 1 << 20;
  private static final long ATTACK_DURATION_NANOS = TimeUnit.SECONDS.toNanos(3);

  @TempDir Path directory;
  private final List<Socket> sockets = new ArrayList<>();
  private volatile boolean stopped;

  private interface Attack {
    void run(OutputStream out) throws IOException;
  }

  @Test
  void a_legitimate_client_is_served_during_simultaneous_attacks() throws IOException {
    try (TestNode node = new TestNode(directory)) {
      // Encryption is too slow without the C2 compiler.
      node.jvmOptions = List.of("-XX:TieredStopAtLevel=4");
      TestHttpClient http = node.start().http();
      assertThat(http.put("large", "x".repeat(MEGABYTE)).statusCode()).isEqualTo(204);
      byte[] megabyte = new byte[MEGABYTE];
      String chunked = "PUT /v1/values/a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n";
      String large = "GET /v1/values/large HTTP/1.1\r\n\r\n";
      String stream = "GET /v1/changes HTTP/1.1\r\n\r\n";

      attack(http, 2000, out -> {});
      attack(http, 100, out -> sendSlowly(out, chunked));
      // These clients never read their responses.
      attack(http, 30, out -> send(out, large.repeat(99)));
      attack(http, 10, out -> sendForever(out, chunked, megabyte));
      attack(http, 30, out -> sendForever(out, stream + chunked, megabyte));
      long end = System.nanoTime() + ATTACK_DURATION_NANOS;
      try (PawlClient client = PawlClient.connect(http.url())) {
        for (int i = 1; System.nanoTime() < end; i++) {
          assertThat(client.put("served", "text" + i).orThrow().version()).isEqualTo(i);
          assertThat(client.get("served").orElseThrow().text()).isEqualTo("text" + i);
        }
      } finally {
        stopped = true;
        for (Socket socket : sockets) {
          socket.close();
        }
      }
      assertThat(directory.resolve("output")).content().doesNotContain("OutOfMemory", "WARN");
    }
  }

  /** Runs an attack on the given number of concurrent connections. */
  private void attack(TestHttpClient http, int connections, Attack attack) throws IOException {
    for (int i = 0; i < connections; i++) {
      Socket socket = http.connect();
      sockets.add(socket);
      Thread thread =
          new Thread(
              () -> {
                try {
                  attack.run(socket.getOutputStream());
                } catch (IOException closed) {
                  // The node has closed the connection.
                }
              });
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void sendSlowly(OutputStream out, String head) throws IOException {
    send(out, head);
    while (!stopped) {
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
      send(out, "1\r\nx\r\n");
    }
  }

  private void sendForever(OutputStream out, String head, byte[] megabyte) throws IOException {
    send(out, head);
    while (!stopped) {
      send(out, "100000\r\n");
      out.write(megabyte);
      send(out, "\r\n");
    }
  }

  private static void send(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(US_ASCII));
  }
}
