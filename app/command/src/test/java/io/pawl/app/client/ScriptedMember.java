// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.domain.fault.Sentinel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/// A fake member that records each request and responds according to a script.
final class ScriptedMember implements AutoCloseable {
  private static final long REVISION = 17;

  private static final AtomicBoolean IS_JVM_COLD = new AtomicBoolean(true);

  private final HttpServer http;
  private final String address;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /// False to play a server that has the same routes, but is not a node.
  volatile boolean identifiesItself = true;

  /// The response to `/v1/status`.
  volatile String status = "{}";

  /// Handles every request except `/v1/status` and `/v1/revision`.
  interface Script {
    void respond(HttpExchange request) throws IOException;
  }

  private ScriptedMember(HttpServer http, Script script) {
    this.http = http;
    this.address = "http://127.0.0.1:" + http.getAddress().getPort();
    http.setExecutor(threads);
    http.createContext("/", request -> respond(request, script));
    http.start();
  }

  static ScriptedMember start(Script script) {
    try {
      ScriptedMember member = new ScriptedMember(HttpServer.create(anyPort(), 0), script);
      if (IS_JVM_COLD.getAndSet(false)) {
        member.warmUp();
      }
      return member;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Loading the JDK's HTTP classes can take longer than a client waits for its first attempt.
  private void warmUp() {
    HttpRequest request = HttpRequest.newBuilder(URI.create(address + "/v1/status")).build();
    HttpClient.newHttpClient().sendAsync(request, BodyHandlers.ofByteArray()).join();
  }

  private static InetSocketAddress anyPort() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  private void respond(HttpExchange request, Script script) throws IOException {
    String path = request.getRequestURI().getPath();
    boolean catchesUp = path.equals("/v1/revision");
    request.getResponseHeaders().set("Pawl-Revision", Long.toString(REVISION));
    if (identifiesItself) {
      request.getResponseHeaders().set(OperatorApi.NODE_HEADER, "true");
    }
    if (catchesUp || path.equals("/v1/status")) {
      json(request, 200, catchesUp ? "{}" : status);
      return;
    }
    byte[] body = request.getRequestBody().readAllBytes();
    requests.add(
        "%s %s %s"
            .formatted(
                request.getRequestMethod(),
                request.getRequestURI(),
                new String(body, StandardCharsets.UTF_8)));
    request.setStreams(new ByteArrayInputStream(body), null);
    script.respond(request);
  }

  static void json(HttpExchange request, int status, String document) throws IOException {
    byte[] utf8 = document.getBytes(StandardCharsets.UTF_8);
    request.sendResponseHeaders(status, utf8.length == 0 ? -1 : utf8.length);
    request.getResponseBody().write(utf8);
    request.close();
  }

  static void problem(HttpExchange request, int status, Sentinel sentinel) throws IOException {
    request.getResponseHeaders().set("Content-Type", Problem.MEDIA_TYPE);
    json(
        request,
        status,
        """
        {"title": "…", "status": %s, "detail": "Test detail.", "sentinel": "%s", "remedy": "…"}\
        """
            .formatted(status, sentinel));
  }

  String address() {
    return address;
  }

  /// Returns the method, target and body of each request received.
  List<String> requests() {
    return requests;
  }

  @Override
  public void close() {
    http.stop(0);
    threads.shutdownNow();
  }
}
