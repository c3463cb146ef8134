// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class GracefulShutdownTest {
  @TempDir Path directory;

  @Test
  void a_request_in_progress_is_finished_while_streams_and_idle_connections_are_closed()
      throws IOException {
    try (TestNode node = new TestNode(directory).start();
        Socket idle = send(node, "GET /healthz HTTP/1.1\r\n\r\n");
        Socket watch = send(node, "GET /v1/changes HTTP/1.1\r\n\r\n");
        Socket writer =
            send(
                node,
                "PUT /v1/values/a HTTP/1.1\r\nContent-Length: 4\r\nExpect: 100-continue\r\n\r\n")) {
      CompletableFuture<Void> stopped = stop(node);

      idle.getInputStream().readAllBytes();
      watch.getInputStream().readAllBytes();
      assertThatThrownBy(node.http()::connect).isInstanceOf(ConnectException.class);
      writer.getOutputStream().write("last".getBytes(UTF_8));

      assertThat(new String(writer.getInputStream().readAllBytes(), UTF_8))
          .contains("HTTP/1.1 204 ", "connection: close");
      stopped.join();
      assertThat(node.start().http().get("/v1/values/a").body()).isEqualTo("last");
    }
  }

  @Test
  @Tag("faults")
  void a_stopping_node_fails_its_probes_while_it_still_serves() {
    try (TestNode node = new TestNode(directory).start()) {
      TestHttpClient http = node.http();
      node.shutdownDelay = Duration.ofSeconds(10);

      CompletableFuture<Void> stopped = stop(node);

      Deadline.await(() -> http.notReadyReason().contains("shutting down"));
      assertThat(http.get("/v1/sys/health?standbyok=true").statusCode()).isEqualTo(503);
      assertThat(http.get("/v1/sys/health?sealedcode=299").statusCode()).isEqualTo(299);
      assertThat(http.get("/healthz").statusCode()).isEqualTo(200);
      assertThat(http.put("a", "late").statusCode()).isEqualTo(204);
      stopped.join();
    }
  }

  /** Sends a request, and waits for the first byte of the response. */
  private static Socket send(TestNode node, String request) throws IOException {
    Socket socket = node.http().connect();
    socket.getOutputStream().write(request.getBytes(UTF_8));
    assertThat(socket.getInputStream().read()).isEqualTo('H');
    return socket;
  }

  private static CompletableFuture<Void> stop(TestNode node) {
    return runAsync(node::stop, task -> new Thread(task, "stop").start());
  }
}
