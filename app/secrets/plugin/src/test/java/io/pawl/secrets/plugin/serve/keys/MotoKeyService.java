// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pawl.app.cli.Shell;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;

/** Runs moto, an emulator of AWS, behind a proxy that tells clients apart by their path. */
final class MotoKeyService implements AutoCloseable {
  private static final Map<String, String> CREDENTIALS =
      Map.of("aws.accessKeyId", "test", "aws.secretAccessKey", "test");

  private final int port = TestHttpClient.freePort();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Set<String> admitted = ConcurrentHashMap.newKeySet();
  private final Map<String, String> arns = new ConcurrentHashMap<>();
  private final HttpServer proxy =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Shell.Job moto;

  MotoKeyService(Path directory) throws IOException {
    CREDENTIALS.forEach(System::setProperty);
    moto = new Shell(directory, Map.of()).start("exec moto_server -H 127.0.0.1 -p " + port);
    Deadline.await(moto::output, () -> moto.output().contains("Running on"));
    proxy.createContext("/", this::forward);
    proxy.start();
  }

  /** Returns moto's own address, which bypasses the proxy. */
  URI endpoint() {
    return URI.create("http://127.0.0.1:" + port);
  }

  String arn(String name) {
    return arns.computeIfAbsent(name, absent -> createKey());
  }

  private String createKey() {
    try (KmsClient kms =
        KmsClient.builder().region(Region.EU_WEST_1).endpointOverride(endpoint()).build()) {
      return kms.createKey().keyMetadata().arn();
    }
  }

  KekLocation key(String name, String client) {
    return KekLocation.parse(
        "%s?endpoint=http://127.0.0.1:%s/%s"
            .formatted(arn(name), proxy.getAddress().getPort(), client));
  }

  void admit(String client) {
    admitted.add(client);
  }

  void lockOut(String client) {
    admitted.remove(client);
  }

  private void forward(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    if (!admitted.contains(exchange.getRequestURI().getPath().replace("/", ""))) {
      respond(exchange, 400, "{\"__type\": \"AccessDeniedException\"}");
      return;
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(endpoint()).POST(HttpRequest.BodyPublishers.ofByteArray(body));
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

  @Override
  public void close() {
    moto.close();
    proxy.stop(0);
    CREDENTIALS.keySet().forEach(System::clearProperty);
  }
}
