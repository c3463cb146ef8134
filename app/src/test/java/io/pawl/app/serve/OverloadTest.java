// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static io.pawl.app.serve.Flood.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.client.AccessApi;
import io.pawl.app.json.Json;
import io.pawl.app.serve.Flood.Then;
import io.pawl.app.tls.Credentials;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Every known flood at once, against three processes with TLS and 512 MB heaps. */
@Tag("flood")
@EnabledOnOs(OS.LINUX)
final class OverloadTest {
  private static final Duration FLOOD_TIME = Duration.ofSeconds(20);
  private static final Duration REVOCATION_TIME = Duration.ofSeconds(2);

  /** The launcher's options on four or more cores, which leave the smallest old generation. */
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx512m", "-Xmn128m", "-XX:TieredStopAtLevel=4", "-XX:+ExitOnOutOfMemoryError");

  private static final String MEGABYTE = "x".repeat(1 << 20);

  /** 1 MB of JSON that takes 20 times as much memory once it is parsed. */
  private static final String NESTED =
      "{\"data\":{\"pad\":\"%s\",\"a\":[%s0]}}"
          .formatted(
              "x".repeat(600_000),
              ("{\"\":".repeat(20) + "{}" + "}".repeat(20) + ",").repeat(4000));

  private static final String LONG_NAMES =
      transaction("{\"put\": \"low/%04d\u0100" + "\\\"".repeat(500) + "\", \"text\": \"\"}");
  private static final String REFUSED_DELETIONS =
      transaction("{\"delete\": \"low/%04d" + "x".repeat(500) + "\"}");

  @TempDir Path directory;

  @Test
  void a_client_is_served_and_a_token_is_revoked_during_every_flood_at_once()
      throws IOException, GeneralSecurityException {
    try (TestCluster cluster =
            new TestCluster(
                directory, TestCluster.Kind.TLS, JVM_OPTIONS, "rocksdb", "rocksdb", "rocksdb");
        Flood flood = new Flood()) {
      SSLContext noCertificate = Credentials.trusting(cluster.memberCa().file());
      SocketFactory sockets = FleetTest.socketsTrusting(cluster.memberCa());
      int leader = cluster.leader();
      int follower = (leader + 1) % cluster.size();
      AccessApi.CreateTokenResponse attacker = createToken(cluster.member(leader), "low");
      String token = createToken(cluster.member(leader), "app").token();
      storeAmmunition(cluster.member(leader));

      List<TestHttpClient> targets =
          IntStream.of(leader, follower)
              .mapToObj(i -> new TestHttpClient(cluster.node(i).port(), noCertificate))
              .toList();
      for (TestHttpClient target : targets) {
        floodWithToken(flood, sockets, target.port(), attacker.token());
        floodAnonymously(flood, sockets, target.port());
      }
      Instant end = Instant.now().plus(FLOOD_TIME);
      int served = 0;
      while (Instant.now().isBefore(end)) {
        writeAndRead(targets.get(served % targets.size()), token, "value " + served);
        served++;
      }

      // On a new connection, as from the command line.
      TestHttpClient operator = cluster.newClient(leader);
      Instant start = Instant.now();
      int status = operator.send("DELETE", "/v1/tokens/" + attacker.id(), "").statusCode();
      Duration revocation = Duration.between(start, Instant.now());
      System.out.printf("Served %s, revoked in %s, %s%n", served, revocation, flood.outcomes);

      assertThat(status).isEqualTo(200);
      assertThat(revocation).isLessThan(REVOCATION_TIME);
      assertThat(served).isGreaterThan(10);
      assertThat(flood.outcomes)
          .contains("json 429", "upload 429")
          .noneMatch(it -> it.endsWith("500"));
      for (int i = 0; i < cluster.size(); i++) {
        assertThat(cluster.node(i).isRunning()).isTrue();
        assertThat(cluster.node(i).data.resolveSibling("output"))
            .content()
            .doesNotContain("OutOfMemory", "OutOfDirectMemory");
      }
    }
  }

  private static void floodWithToken(Flood flood, SocketFactory tls, int port, String token) {
    byte[] changes = request("GET /v1/changes?prefix=low/&after=0", token, "");
    byte[] patch = request("PATCH /v1/secret/data/low/a", token, NESTED);
    byte[] storedJson = request("GET /v1/secret/data/low/nested", token, "");
    byte[] deletions = request("POST /v1/transactions", token, REFUSED_DELETIONS);
    byte[] reads =
        new String(request("GET /v1/values/low/large", token, ""), UTF_8)
            .repeat(99)
            .getBytes(UTF_8);
    flood.start("changes", tls, port, 16, changes, Then.STALL);
    flood.start("json", tls, port, 24, patch, Then.REPEAT);
    flood.start("stored json", tls, port, 4, storedJson, Then.REPEAT);
    flood.start("deletions", tls, port, 4, deletions, Then.REPEAT);
    flood.start("unread", tls, port, 4, reads, Then.STALL);
  }

  private static void floodAnonymously(Flood flood, SocketFactory tls, int port) {
    byte[] upload = request("PUT /v1/values/a", "made-up", "x".repeat(2_000_000));
    byte[] junk = request("GET /" + "%01".repeat(600), "made-up", "");
    byte[] partialHandshake = {22, 3, 1};
    flood.start("upload", tls, port, 8, upload, Then.REPEAT);
    flood.start("abandoned upload", tls, port, 16, upload, Then.DISCONNECT);
    flood.start("junk", tls, port, 2, junk, Then.REPEAT);
    flood.start("handshake", SocketFactory.getDefault(), port, 100, partialHandshake, Then.STALL);
  }

  private static void storeAmmunition(TestHttpClient operator) {
    assertThat(operator.put("low/a", "{\"a\": 1}").statusCode()).isEqualTo(204);
    assertThat(operator.put("low/nested", NESTED).statusCode()).isEqualTo(204);
    assertThat(operator.put("low/large", MEGABYTE).statusCode()).isEqualTo(204);
    for (int i = 0; i < 20; i++) {
      assertThat(operator.send("POST", "/v1/transactions", LONG_NAMES).statusCode()).isEqualTo(200);
    }
  }

  /** Sends each request once, so a single refusal fails the test. */
  private static void writeAndRead(TestHttpClient client, String token, String value) {
    HttpResponse<String> written = client.put("app/a", value, "X-Vault-Token", token);
    assertThat(written.statusCode()).as(written.body()).isEqualTo(204);
    assertThat(client.send("GET", "/v1/values/app/a", "", "X-Vault-Token", token).body())
        .isEqualTo(value);
  }

  private static AccessApi.CreateTokenResponse createToken(TestHttpClient operator, String name) {
    String spec = "{\"name\": \"%s\", \"operator\": false}".formatted(name);
    return Json.readResponse(
        operator.send("POST", "/v1/tokens", spec).body().getBytes(UTF_8),
        AccessApi.CreateTokenResponse.class);
  }

  private static String transaction(String change) {
    return IntStream.range(0, 1000)
        .mapToObj(change::formatted)
        .collect(joining(",", "{\"changes\": [", "]}"));
  }
}
