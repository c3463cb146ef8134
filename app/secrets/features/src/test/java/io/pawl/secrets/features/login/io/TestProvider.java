// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.secrets.features.login.state.Endpoint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTPS server with its own CA, which stands in for an identity provider. */
public final class TestProvider implements AutoCloseable {
  public static final String TOKEN_REVIEWS = "/apis/authentication.k8s.io/v1/tokenreviews";

  public final List<Received> requests = new CopyOnWriteArrayList<>();

  private final Map<String, HttpHandler> handlers = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpsServer server;
  private final String caPem;

  /** A request, with an empty authorization if it had none. */
  public record Received(String path, String authorization, String body) {}

  public TestProvider(Path directory) throws IOException {
    TestCa ca = new TestCa(directory, "provider-ca");
    caPem = Files.readString(ca.file());
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(Credentials.of(ca.issueForServer("provider")).context()));
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      byte[] body = exchange.getRequestBody().readAllBytes();
      exchange.setStreams(new ByteArrayInputStream(body), null);
      requests.add(
          new Received(
              path,
              String.join(
                  ",", exchange.getRequestHeaders().getOrDefault("Authorization", List.of())),
              new String(body, UTF_8)));
      handlers.getOrDefault(path, reply(404, "")).handle(exchange);
    }
  }

  public Endpoint endpoint(String path) {
    return new Endpoint("https://127.0.0.1:" + server.getAddress().getPort() + path, caPem);
  }

  public void on(String path, HttpHandler handler) {
    handlers.put(path, handler);
  }

  /** Responds with a string as it is, and with anything else as JSON. */
  public static HttpHandler reply(int status, Object body) {
    return exchange -> {
      byte[] bytes = (body instanceof String text ? text : Json.write(body)).getBytes(UTF_8);
      exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
      exchange.getResponseBody().write(bytes);
    };
  }

  /** The response of an API server that has authenticated a token. */
  public static HttpHandler reviewed(String username, String... audiences) {
    Map<String, ?> user = Map.of("username", username, "uid", "uid-1");
    return reply(
        201,
        Map.of(
            "status",
            Map.of("authenticated", true, "user", user, "audiences", List.of(audiences))));
  }

  public void reset() {
    handlers.clear();
    requests.clear();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
