// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek.aws;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pawl.core.KekOutageScenarios;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.KekContract;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// Runs the KEK contract and the outage scenarios against moto's emulation of AWS KMS.
///
/// The scenarios lock out one node at a time, but all nodes in this JVM have the same AWS
/// credentials. They therefore reach moto through a proxy, which tells them apart by the path of
/// their endpoint, and denies access as KMS would.
@Tag("external")
final class AwsKmsKekTest extends KekOutageScenarios implements KekContract {
  private final HttpServer proxy =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Set<String> admitted = ConcurrentHashMap.newKeySet();
  private final Moto moto;
  private final String key;
  private final String anotherKey;

  AwsKmsKekTest(@TempDir Path directory) throws IOException {
    super(directory);
    moto = new Moto(directory);
    key = moto.createKey();
    anotherKey = moto.createKey();
    proxy.createContext("/", this::forward);
    proxy.start();
  }

  @Override
  public Kek open() {
    return open(key, moto.endpoint());
  }

  @Override
  public Kek openAnother() {
    return open(anotherKey, moto.endpoint());
  }

  @Override
  protected Kek openAs(String client) {
    int port = proxy.getAddress().getPort();
    return open(key, URI.create("http://127.0.0.1:%s/%s".formatted(port, client)));
  }

  private static Kek open(String arn, URI endpoint) {
    return new KekLocation.InAwsKms(arn, Optional.of(endpoint)).open(Deadline.TIMEOUT);
  }

  @Override
  protected void admit(String client) {
    admitted.add(client);
  }

  @Override
  protected void lockOut(String client) {
    admitted.remove(client);
  }

  @Override
  protected void stopService() {
    proxy.stop(0);
    moto.close();
  }

  private void forward(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    String client = exchange.getRequestURI().getPath().replace("/", "");
    if (!admitted.contains(client)) {
      respond(exchange, 400, "{\"__type\": \"AccessDeniedException\"}");
      return;
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(moto.endpoint()).POST(HttpRequest.BodyPublishers.ofByteArray(body));
    for (String header : List.of("Authorization", "Content-Type", "X-Amz-Target")) {
      request.header(header, exchange.getRequestHeaders().getFirst(header));
    }
    HttpResponse<String> response =
        http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    respond(exchange, response.statusCode(), response.body());
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
