// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.base.Joiner;
import com.google.common.collect.Maps;
import com.google.common.net.InetAddresses;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.pawl.domain.fault.LogError;
import io.pawl.secrets.api.error.LoginError;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Receives an OIDC provider's redirect on the loopback interface, as in RFC 8252. */
final class RedirectListener implements AutoCloseable {
  private static final String PATH = "/oidc/callback";

  private final List<HttpServer> servers = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final String state;
  private final CompletableFuture<Map<String, String>> redirect = new CompletableFuture<>();

  /** Starts listening for the response to an authorization request. */
  RedirectListener(int port, URI request) {
    state = Objects.requireNonNull(parameters(request).get("state"));
    try {
      listen("127.0.0.1", port);
      // Also bind ::1, which a browser may prefer for localhost, so that no other user can.
      if (NetworkInterface.getByInetAddress(InetAddresses.forString("::1")) != null) {
        listen("::1", port);
      }
    } catch (IOException e) {
      close();
      throw LogError.ADDRESS_UNAVAILABLE.fault(
          e, "Cannot listen on port %s. Another login may be waiting there.", port);
    }
  }

  private void listen(String address, int port) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(address, port), 0);
    servers.add(server);
    server.setExecutor(threads);
    server.createContext(PATH, this::handle);
    server.start();
  }

  static String redirectUri(int port) {
    return "http://localhost:" + port + PATH;
  }

  /** Returns the parameters of the redirect that complete the login. */
  Map<String, String> await(Duration timeout) {
    Map<String, String> received =
        redirect.completeOnTimeout(Map.of(), timeout.toMillis(), TimeUnit.MILLISECONDS).join();
    if (received.isEmpty()) {
      throw LoginError.LOGIN_FAILED.fault(
          "Timed out waiting for the browser. Run `pawl login` again.");
    }
    if (received.containsKey("error")) {
      String reason =
          Joiner.on(": ")
              .skipNulls()
              .join(received.get("error"), received.get("error_description"));
      throw LoginError.LOGIN_FAILED.fault(
          "The provider refused the login: %s.",
          CharMatcher.javaIsoControl().replaceFrom(reason, '?'));
    }
    return Maps.filterKeys(received, Set.of("state", "code", "iss")::contains);
  }

  /** Accepts only a redirect with this login's state, because any web page can send a request. */
  private void handle(HttpExchange exchange) throws IOException {
    Map<String, String> received = parameters(exchange.getRequestURI());
    if (!MessageDigest.isEqual(
        state.getBytes(UTF_8), received.getOrDefault("state", "").getBytes(UTF_8))) {
      respond(exchange, 400, "This is not the current login. Open the URL shown in your terminal.");
      return;
    }
    try {
      respond(
          exchange, 200, "You can close this page. Your terminal shows the result of the login.");
    } finally {
      redirect.complete(received);
    }
  }

  private static void respond(HttpExchange exchange, int status, String text) throws IOException {
    try (exchange) {
      byte[] body = text.getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static Map<String, String> parameters(URI uri) {
    return Maps.transformValues(new QueryStringDecoder(uri).parameters(), values -> values.get(0));
  }

  @Override
  public void close() {
    servers.forEach(server -> server.stop(0));
    threads.shutdown();
  }
}
