// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@TestMethodOrder(OrderAnnotation.class)
final class HttpServerTest {
  @TempDir static Path directory;
  private static TestNode node;
  private static TestHttpClient http;

  @BeforeAll
  static void start() {
    node = new TestNode(directory).start();
    http = node.http();
  }

  @AfterAll
  static void close() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 3\r\nX-Long: %s\r\n\r\nnew",
        "Transfer-Encoding: chunked\r\n\r\n3\r\nnew\r\nno length\r\n",
        "Transfer-Encoding: chunked\r\n\r\n3\r\nnew\r\n0\r\nX-Long: %s\r\n\r\n",
      })
  void a_request_with_malformed_framing_has_no_effect(String request) throws IOException {
    assertThat(http.put("a", "old").statusCode()).isEqualTo(204);

    String response =
        http.sendRaw("PUT /v1/values/a HTTP/1.1\r\n" + request.formatted("x".repeat(20_000)));

    assertThat(response).startsWith("HTTP/1.1 400 ").contains("INPUT_MALFORMED");
    assertThat(http.get("/v1/values/a").body()).isEqualTo("old");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s3cret",
        "{\"changes\": \"s3cret\"}",
        "{\"changes\": [{\"put\": \"a\", \"text\": \"s3cret\" s3cret}]}",
        "{\"changes\": [{\"put\": \"a\", \"base64\": \"s3cret!\"}]}",
        "{\"changes\": [{\"put\": \"a\", \"text\": \"s3cret\\x\"}]}",
        "{\"changes\": [{\"put\": \"a\", \"text\": \"s3cret\", \"if\": 1}]}",
        "{\"changes\": [{\"put\": \"a\", \"text\": \"s3cret\", \"if\": \"99999\"}]}",
      })
  void an_error_response_never_echoes_plaintext(String body) {
    HttpResponse<String> response = http.send("POST", "/v1/transactions", body);

    assertThat(response.statusCode()).isBetween(400, 499);
    assertThat(response.body()).contains("sentinel").doesNotContain("s3cret");
  }

  @Test
  void a_malformed_name_or_condition_is_refused() {
    assertThat(http.put("caf%E9", "x").body()).contains("NAME_MALFORMED");
    assertThat(http.put("%EF%BF%BD%E9", "x").body()).contains("NAME_MALFORMED");
    assertThat(http.put("%EF%BF%BD", "x").statusCode()).isEqualTo(204);
    assertThat(http.put("caf%C3%A9", "x").statusCode()).isEqualTo(204);
    assertThat(http.put("a", "x", "If-Match", "\"").body()).contains("INPUT_MALFORMED");
  }

  @Test
  void an_oversized_value_is_refused() {
    HttpResponse<String> tooLong = http.put("long", "x".repeat((1 << 20) + 1));

    assertThat(http.put("long", "x".repeat(1 << 20)).statusCode()).isEqualTo(204);
    assertThat(tooLong.statusCode()).isEqualTo(413);
    assertThat(tooLong.body()).contains("VALUE_TOO_LARGE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 3000000\r\n\r\n",
        "Content-Length: 3000000\r\nExpect: 100-continue\r\n\r\n",
        "Content-Length: 3145728\r\nConnection: close\r\n\r\n%s",
        "Transfer-Encoding: chunked\r\n\r\n300000\r\n%s\r\n0\r\n\r\n"
      })
  void an_oversized_request_gets_a_problem_document(String request) throws IOException {
    try (Socket socket = http.connect()) {
      String fullRequest = "PUT /v1/values/a HTTP/1.1\r\n" + request.formatted("x".repeat(3 << 20));
      socket.getOutputStream().write(fullRequest.getBytes(StandardCharsets.US_ASCII));

      Scanner response = new Scanner(socket.getInputStream(), StandardCharsets.UTF_8);
      assertThat(response.nextLine()).startsWith("HTTP/1.1 413 ");
      assertThat(response.findWithinHorizon("VALUE_TOO_LARGE", 0)).isNotNull();
    }
  }

  @Test
  void a_principal_that_exceeds_its_share_of_memory_is_refused_and_others_are_served()
      throws IOException {
    String token = http.createToken("greedy").token();
    String upload =
        "PUT /v1/values/greedy/a HTTP/1.1\r\nX-Vault-Token: %s\r\nContent-Length: 2000000\r\n"
                .formatted(token)
            + "Expect: 100-continue\r\n\r\n";
    // Small as text, but 20 times as large once it is parsed.
    String nested = "{\"a\": [" + "[],".repeat(100_000) + "[]]}";
    assertThat(http.put("greedy/nested", nested).statusCode()).isEqualTo(204);
    List<Socket> stalled = new ArrayList<>();
    try {
      Scanner response;
      do {
        Socket socket = http.connect();
        stalled.add(socket);
        socket.getOutputStream().write(upload.getBytes(StandardCharsets.US_ASCII));
        response = new Scanner(socket.getInputStream(), StandardCharsets.UTF_8);
      } while (response.nextLine().equals("HTTP/1.1 100 Continue"));

      assertThat(response.useDelimiter("}").next())
          .contains("retry-after: 1", "\"status\":429", "for greedy have used up their share");
      assertThat(statusOf("GET", "/v1/secret/data/greedy/nested", "", token)).isEqualTo(429);
      assertThat(statusOf("POST", "/v1/transactions", nested, token)).isEqualTo(429);
      assertThat(http.put("other", "x".repeat(1 << 20)).statusCode()).isEqualTo(204);
    } finally {
      for (Socket socket : stalled) {
        socket.close();
      }
    }
    Deadline.await(
        () -> "the memory of the closed connections is released",
        () -> statusOf("GET", "/v1/secret/data/greedy/nested", "", token) == 200);
  }

  /** Uses a new connection, because a second refusal on the same one is delayed. */
  private static int statusOf(String method, String target, String body, String token) {
    return new TestHttpClient(node.port(), null)
        .send(method, target, body, "X-Vault-Token", token)
        .statusCode();
  }

  @Test
  void pipelined_requests_are_served_in_order_even_after_a_refusal() throws IOException {
    String responses =
        http.sendRaw(
            "PUT /v1/values/piped HTTP/1.1\r\nContent-Length: 5\r\n\r\nfirst"
                + "PUT /v1/values/piped HTTP/1.1\r\nContent-Length: 3000000\r\n\r\n"
                + "x".repeat(3_000_000)
                + "HEAD /v1/values/piped HTTP/1.1\r\n\r\n"
                + "GET /v1/values/piped HTTP/1.1\r\nConnection: close\r\n\r\n");

    assertThat(responses)
        .containsSubsequence("HTTP/1.1 204", "HTTP/1.1 413", "HTTP/1.1 405", "HTTP/1.1 200")
        .doesNotContain("METHOD_UNKNOWN")
        .endsWith("first");
  }

  @Test
  void the_route_table_refuses_unknown_paths_and_methods() {
    assertThat(http.get("/v1/nothing").statusCode()).isEqualTo(404);
    assertThat(http.send("DELETE", "/v1/members/", "").statusCode()).isEqualTo(400);
    assertThat(http.send("DELETE", "/v1/members", "").body())
        .contains("\"status\":405", "GET /v1/members, POST /v1/members");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:8200, , 200",
    "[::1]:8200, , 200",
    "127.0.0.1:8200, http://127.0.0.1:8200, 200",
    "0.0.0.0:8200, , 403",
    "[::]:8200, , 403",
    "[::ffff:7f00:1]:8200, , 403",
    "[::ffff:0:0]:8200, , 403",
    "evil.example:8200, , 403",
    "localhost.evil.example, , 403",
    "evil.example, http://evil.example, 403",
    "127.0.0.1:8200, https://evil.example, 403",
    "127.0.0.1:8200, http://127.0.0.1:3000, 403",
    "127.0.0.1:8200, null, 403",
  })
  void a_web_page_on_another_site_cannot_use_a_loopback_node(
      String host, @Nullable String origin, int status) throws IOException {
    String headers = "Host: " + host + (origin == null ? "" : "\r\nOrigin: " + origin);

    assertThat(
            http.sendRaw(
                "GET /v1/keys HTTP/1.1\r\n%s\r\nConnection: close\r\n\r\n".formatted(headers)))
        .startsWith("HTTP/1.1 " + status);
  }

  @Test
  void a_browser_neither_runs_a_value_as_a_page_nor_embeds_it_in_another_site() {
    assertThat(http.put("page", "<script></script>", "Content-Type", "text/html").statusCode())
        .isEqualTo(204);

    assertThat(http.get("/v1/values/page").headers().firstValue("Content-Security-Policy"))
        .contains("sandbox; default-src 'none'");
    assertThat(http.get("/v1/values/page").headers().firstValue("Cross-Origin-Resource-Policy"))
        .contains("same-origin");
    assertThat(http.send("GET", "/v1/values/page", "", "Sec-Fetch-Site", "cross-site").statusCode())
        .isEqualTo(403);
    assertThat(http.send("GET", "/v1/values/page", "", "Sec-Fetch-Site", "none").statusCode())
        .isEqualTo(200);
  }

  @Test
  void a_write_that_could_not_be_read_back_or_has_malformed_options_is_refused() {
    String padded = "{\"changes\": [{\"put\": \"b\", \"text\": \"\", \"type\": \" a \"}]}";
    String options = "{\"data\": {}, \"options\": \"cas=1\"}";

    assertThat(http.send("POST", "/v1/transactions", padded).statusCode()).isEqualTo(400);
    assertThat(http.send("POST", "/v1/secret/data/b", options).statusCode()).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({
    "DELETE, /v1/members/n1, ''",
    "DELETE, /v1/values/a?history=1, ''",
    "GET, /v1/changes?after=999999999, ''",
    "GET, /v1/values?prefix=s3cret%zz, ''",
    "POST, /v1/tokens, '{\"name\": \"a\", \"operator\": false, \"ttl_seconds\": 0}'",
  })
  void ambiguous_or_out_of_range_input_is_refused(String method, String target, String body)
      throws IOException {
    String request =
        "%s %s HTTP/1.1\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s"
            .formatted(method, target, body.length(), body);

    assertThat(http.sendRaw(request)).startsWith("HTTP/1.1 400").doesNotContain("s3cret");
  }

  @Test
  void a_directory_with_the_highest_code_point_is_listed() {
    assertThat(http.put("list/a/%F4%8F%BF%BFz", "x").statusCode()).isEqualTo(204);

    assertThat(http.send("LIST", "/v1/secret/metadata/list/", "").body()).contains("[\"a/\"]");
  }

  /** Runs first, so that the large values of the other tests do not slow down each backup. */
  @Test
  @Order(1)
  void concurrent_backups_are_either_complete_or_refused() throws IOException {
    http.put("large", "x".repeat(1 << 20));
    assertThat(IntStream.range(0, 4).parallel().map(HttpServerTest::downloadBackups).sum())
        .isPositive();

    OperatorApi.Backup first = backup();
    OperatorApi.Backup second = backup();
    assertThat(http.get(part(first, 0)).body()).contains("BACKUP_UNKNOWN", "replaced by a newer");
    String last = part(second, second.length());
    assertThat(http.get(last).statusCode()).isEqualTo(200);
    // A client retries after losing the response that carried the last part.
    assertThat(http.get(last).body()).contains("BACKUP_UNKNOWN", "has been downloaded");
  }

  /** Downloads three backups, verifies each one that is not refused, and returns their count. */
  private static int downloadBackups(int client) {
    int complete = 0;
    try (PawlClient pawl = http.pawlClient()) {
      for (int i = 0; i < 3; i++) {
        Path file = directory.resolve("backup-%s-%s".formatted(client, i));
        try {
          var unused = pawl.cluster().backup(file);
        } catch (Fault refusal) {
          assertThat(refusal.sentinel()).isEqualTo(ClusterError.BACKUP_UNKNOWN);
          continue;
        }
        try (Kek kek = new KekLocation.InFile(node.kek).open()) {
          SnapshotFile.verify(file, kek::unwrap);
        }
        complete++;
      }
      return complete;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static OperatorApi.Backup backup() {
    return Json.readResponse(
        http.send("POST", "/v1/backup", "").body().getBytes(StandardCharsets.UTF_8),
        OperatorApi.Backup.class);
  }

  private static String part(OperatorApi.Backup backup, long from) {
    return "/v1/backup?id=%s&from=%s".formatted(backup.id(), from);
  }

  @Test
  void a_transaction_has_at_most_a_thousand_changes() {
    assertThat(http.send("POST", "/v1/transactions", puts(1001)).statusCode()).isEqualTo(400);
    assertThat(http.get("/v1/values/many/1").statusCode()).isEqualTo(404);
    assertThat(http.send("POST", "/v1/transactions", puts(1000)).statusCode()).isEqualTo(200);
    assertThat(http.get("/v1/values/many/1").statusCode()).isEqualTo(200);
  }

  private static String puts(int changes) {
    return IntStream.rangeClosed(1, changes)
        .mapToObj("{\"put\": \"many/%s\", \"text\": \"\"}"::formatted)
        .collect(joining(",", "{\"changes\": [", "]}"));
  }

  @Test
  void unknown_methods_and_paths_do_not_become_metric_labels() throws IOException {
    http.sendRaw("XYZZY /v1/values/a HTTP/1.1\r\nConnection: close\r\n\r\n");
    http.sendRaw("GET /v1/xyzzy HTTP/1.1\r\nConnection: close\r\n\r\n");

    assertThat(http.get("/metrics").body())
        .contains("pawl_request", "pawl_raft_term", "jvm_gc_collection_seconds")
        .doesNotContainIgnoringCase("xyzzy");
  }
}
