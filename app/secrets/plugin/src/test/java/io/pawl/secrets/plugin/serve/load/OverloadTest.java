// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** Every known flood at once, against three processes with TLS and 512 MB heaps. */
@EnabledOnOs(value = LINUX, disabledReason = "Needs loopback addresses other than 127.0.0.1")
final class OverloadTest {
  /**
   * Revocations are timed after this. On two cores, the JIT compiler needs about 35 seconds of the
   * flood to reach AES-GCM. Until then, one turn of a flooded event loop can take a second.
   */
  private static final Duration FLOOD_TIME = Duration.ofSeconds(50);

  private static final Duration REVOCATION_TIME = Duration.ofSeconds(2);

  /** The launcher's options on four or more cores, which leave the smallest old generation. */
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx512m", "-Xmn128m", "-XX:TieredStopAtLevel=4", "-XX:+ExitOnOutOfMemoryError");

  private static final String MEGABYTE = "x".repeat(1 << 20);

  private static final String LONG_NAMES =
      Flood.transaction("{\"put\": \"low/%04d\u0100" + "\\\"".repeat(500) + "\", \"text\": \"\"}");
  @TempDir Path directory;

  @Test
  @Tag("long")
  @Tag("exclusive")
  void a_client_is_served_and_a_token_is_revoked_during_every_flood_at_once() throws IOException {
    var unused = surviveFlood();
  }

  /** A timing assertion, which needs an idle machine. */
  @Test
  @Tag("throughput")
  void a_revocation_during_the_floods_takes_less_than_two_seconds() throws IOException {
    assertThat(surviveFlood()).isLessThan(REVOCATION_TIME);
  }

  /** Returns the median duration of a revocation. */
  private Duration surviveFlood() throws IOException {
    try (TestCluster cluster =
        new TestCluster(
            directory, TestCluster.Kind.TLS, JVM_OPTIONS, "rocksdb", "rocksdb", "rocksdb")) {
      int leader = cluster.leader();
      int follower = (leader + 1) % cluster.size();
      AccessApi.CreateTokenResponse attacker = cluster.member(leader).createToken("low");
      String token = cluster.member(leader).createToken("app").token();
      List<String> decoys =
          Stream.generate(() -> cluster.member(leader).createToken("decoy").id()).limit(4).toList();
      storeAmmunition(cluster.member(leader));

      Path ca = cluster.memberCa().file();
      SSLContext noCertificate = Credentials.trusting(ca);
      List<Integer> ports = List.of(cluster.node(leader).port(), cluster.node(follower).port());
      List<Duration> revocations;
      try (Flood.Running flood = Flood.launch(ca, attacker.token(), ports)) {
        List<TestHttpClient> clients =
            ports.stream().map(port -> new TestHttpClient(port, noCertificate)).toList();
        Instant end = Instant.now().plus(FLOOD_TIME);
        int served = 0;
        while (Instant.now().isBefore(end)) {
          writeAndRead(clients.get(served % clients.size()), token, "value " + served);
          served++;
        }

        // The attacker's own token comes last, because revoking it ends most of the flood.
        revocations =
            Stream.concat(decoys.stream(), Stream.of(attacker.id()))
                .map(id -> revoke(cluster.newClient(leader), id))
                .sorted()
                .toList();
        List<String> outcomes = flood.stop();
        System.out.printf("Served %s, revoked in %s, %s%n", served, revocations, outcomes);

        assertThat(served).isGreaterThan(10);
        assertThat(outcomes).contains("json 429", "upload 429").noneMatch(it -> it.endsWith("500"));
      }
      for (int i = 0; i < cluster.size(); i++) {
        assertThat(cluster.node(i).isRunning()).isTrue();
        assertThat(cluster.node(i).data.resolveSibling("output"))
            .content()
            .doesNotContain("OutOfMemory", "OutOfDirectMemory");
      }
      return revocations.get(revocations.size() / 2);
    }
  }

  /** Times a revocation on a new connection, as from the command line. */
  private static Duration revoke(TestHttpClient operator, String id) {
    Instant start = Instant.now();
    assertThat(operator.send("DELETE", "/v1/tokens/" + id, "").statusCode()).isEqualTo(200);
    return Duration.between(start, Instant.now());
  }

  private static void storeAmmunition(TestHttpClient operator) {
    assertThat(operator.put("low/a", "{\"a\": 1}").statusCode()).isEqualTo(204);
    assertThat(operator.put("low/nested", Flood.NESTED).statusCode()).isEqualTo(204);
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
}
