// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static io.pawl.secrets.plugin.harness.TestCluster.SECRET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.base.Splitter;
import io.pawl.domain.key.Purpose;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a three-node cluster guarantees even to clients that never retry, such as curl. */
final class ReplicationTest {
  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster(directory, Kind.IN_PROCESS, "rocksdb", "mvstore", "rocksdb");
    // Each member caches its list of the members for a second.
    for (int i = 0; i < cluster.size(); i++) {
      TestHttpClient member = cluster.member(i);
      Deadline.await(() -> listedMembers(member) == cluster.size());
    }
  }

  private static int listedMembers(TestHttpClient member) {
    String header =
        member.send("GET", "/v1/revision", "").headers().firstValue("Pawl-Cluster").orElse("");
    return Splitter.on(',').splitToList(header).size();
  }

  @AfterAll
  static void close() throws IOException {
    cluster.close();
  }

  @BeforeEach
  void awaitReady() {
    cluster.awaitReady();
  }

  /** Asserts that every member responds with this status, and the same headers and body. */
  private static void assertSameResponse(String method, String target, int status) {
    List<HttpResponse<String>> responses =
        IntStream.range(0, cluster.size())
            .mapToObj(i -> cluster.member(i).send(method, target, ""))
            .toList();
    assertThat(responses)
        .as(target)
        .extracting(HttpResponse::statusCode, HttpResponse::headers, HttpResponse::body)
        .containsOnly(tuple(status, responses.get(0).headers(), responses.get(0).body()));
  }

  @Test
  void every_member_returns_the_same_response() {
    String changes = "{\"changes\": [{\"put\": \"all/b\", \"text\": \"%s\"}]}".formatted(SECRET);
    for (int i = 0; i < cluster.size(); i++) {
      assertThat(cluster.member(i).put("all/a", SECRET).statusCode()).isEqualTo(204);
      assertThat(cluster.member(i).send("POST", "/v1/transactions", changes).statusCode())
          .isEqualTo(200);
    }

    assertSameResponse("GET", "/v1/values/all/a", 200);
    assertSameResponse("GET", "/v1/values/all/b?version=2", 200);
    assertSameResponse("GET", "/v1/values/all/b?history=true", 200);
    assertSameResponse("GET", "/v1/values?prefix=all/", 200);
    assertSameResponse("GET", "/v1/keys", 200);
    assertSameResponse("GET", "/v1/values/none", 404);
    assertSameResponse("GET", "/v1/nothing", 404);
    assertSameResponse("PUT", "/v1/values/", 400);
  }

  /** Unlike Java's HTTP client, curl does not percent-encode most characters. */
  @Test
  void every_member_accepts_names_that_are_not_percent_encoded() throws IOException {
    String name = "typed/{a|b}^é";
    String target = "/v1/values/" + new String(name.getBytes(UTF_8), ISO_8859_1);
    for (int i = 0; i < cluster.size(); i++) {
      String request =
          "PUT %s HTTP/1.1\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s"
              .formatted(target, SECRET.length(), SECRET);
      assertThat(cluster.member(i).sendRaw(request)).startsWith("HTTP/1.1 204 ");
    }

    assertThat(cluster.client(0).get("secret/" + name).orElseThrow().version())
        .isEqualTo(cluster.size());
  }

  @Tag("faults")
  @Test
  void a_retry_is_applied_once_across_a_failover_and_a_full_restart() throws IOException {
    String[] id = {
      "Idempotency-Key", cluster.member(0).status().revision().orElseThrow() + "-f81d4fae"
    };
    HttpResponse<String> original = cluster.member(0).put("once", SECRET + 1, id);
    assertThat(original.statusCode()).isEqualTo(204);
    assertThat(cluster.member(1).put("once", SECRET + 2).statusCode()).isEqualTo(204);

    int leader = cluster.leader();
    cluster.stop(leader);
    assertSameResult(
        original, cluster.member((leader + 1) % cluster.size()).put("once", SECRET + 1, id));
    cluster.stopAll();
    for (int i = 0; i < cluster.size(); i++) {
      cluster.start(i);
    }
    cluster.awaitReady();
    assertSameResult(original, cluster.member(leader).put("once", SECRET + 1, id));

    assertThat(cluster.member(0).get("/v1/values/once").body()).isEqualTo(SECRET + 2);
  }

  private static void assertSameResult(HttpResponse<String> first, HttpResponse<String> retried) {
    assertThat(retried.statusCode()).isEqualTo(first.statusCode());
    assertThat(retried.headers().firstValue("ETag"))
        .isPresent()
        .isEqualTo(first.headers().firstValue("ETag"));
  }

  @Tag("faults")
  @Test
  void a_change_stream_has_no_gaps_or_duplicates_during_a_rolling_restart() throws IOException {
    try (PawlClient client = cluster.client(0);
        Stream<PawlClient.Event> events =
            client.watch("secret/watched", client.cluster().status().revision().orElseThrow())) {
      int changes = 3 * cluster.size();
      CompletableFuture<List<Long>> versions =
          CompletableFuture.supplyAsync(
              () -> events.limit(changes).map(PawlClient.Event::version).toList());
      for (int i = 0; i < cluster.size(); i++) {
        assertThat(client.put("secret/watched", SECRET).version()).isPositive();
        cluster.stop(i);
        assertThat(client.put("secret/watched", SECRET).version()).isPositive();
        cluster.start(i);
        assertThat(client.put("secret/watched", SECRET).version()).isPositive();
        cluster.awaitReady();
        // Makes the last entry before the next restart one that changes no value.
        assertThat(client.rotateKey(Purpose.STORAGE).key()).isPositive();
      }

      assertThat(versions.join()).isEqualTo(LongStream.rangeClosed(1, changes).boxed().toList());
    }
  }

  @Test
  void an_idempotency_key_that_is_reused_for_another_name_stores_both_values() {
    String[] key = {
      "Idempotency-Key", cluster.member(0).status().revision().orElseThrow() + "-0reused0"
    };
    for (String name : List.of("reused/a", "reused/b")) {
      assertThat(cluster.member(1).put(name, SECRET + name, key).statusCode()).isEqualTo(204);
      assertThat(cluster.member(2).get("/v1/values/" + name).body()).isEqualTo(SECRET + name);
    }
  }
}
