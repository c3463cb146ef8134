// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Output;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.peers.RowCount;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.server.service.cluster.ClientShortagePolicy;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real members. Clients use the first, and have filled the second, which has a low limit. */
@Tag("faults")
final class RowLimitTest {
  private static final int LIMIT = 1000;
  private static final int BATCH = 20;
  private static final String LOGIN = "/v1/auth/approle/login";
  private static final String ROLE = "/v1/auth/approle/role/app";
  private static final String TOKEN = "X-Vault-Token";

  @TempDir private Path directory;
  private TestCluster cluster;
  private TestHttpClient http;
  private int values;

  @BeforeEach
  void fillTheStore() throws IOException {
    cluster = new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "rocksdb", "mvstore");
    TestNode small = cluster.node(1);
    small.stop();
    small.limits = Limits.DEFAULT.withMaxRows(LIMIT);
    cluster.start(1);
    cluster.awaitReady();
    http = cluster.member(0);
    post("/v1/sys/auth/approle", Map.of("type", "approle"));
    post(ROLE, Map.of("role_id", "app"));
    for (; rows().count() < LIMIT; values += BATCH) {
      List<ValueApi.Change> changes =
          IntStream.range(values, values + BATCH)
              .mapToObj(i -> ValueApi.Change.put("v" + i, ""))
              .toList();
      post("/v1/transactions", new ValueApi.Transaction(changes));
    }
    Deadline.await(() -> "the status says so", () -> http.status().writesRefused().isPresent());
    assertThat(http.put("v0", "").body()).contains("ROW_LIMIT_REACHED");
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @Test
  void tokens_work_and_purging_the_excess_lets_writes_resume() {
    String token = field(post(LOGIN, credential()), "client_token");
    post("/v1/auth/token/renew-self", Map.of(), TOKEN, token);
    post("/v1/auth/token/revoke-self", Map.of(), TOKEN, token);
    String once = field(post("/v1/auth/token/create", Map.of("num_uses", 1)), "client_token");
    assertThat(http.send("GET", "/v1/values/v0", "", TOKEN, once).statusCode()).isEqualTo(200);
    assertThat(http.get("/readyz").statusCode()).isEqualTo(200);
    assertThat(List.of(pawl("status"), pawl("members", "list")))
        .allSatisfy(it -> assertThat(it).contains("Writes are refused", "n2 has", "purges"));

    for (int i = 0; i < BATCH; i++) {
      assertThat(http.send("DELETE", "/v1/values/v" + i + "?history=true", "").statusCode())
          .isEqualTo(204);
      assertThat(http.send("DELETE", "/v1/secret/metadata/v" + (BATCH + i), "").statusCode())
          .isEqualTo(204);
    }

    Deadline.await(() -> "writes resume", () -> http.put("v0", "").statusCode() == 204);
    Deadline.await(() -> "the status says so", () -> http.status().writesRefused().isEmpty());
  }

  @Test
  void logins_stop_at_the_end_of_the_headroom_and_a_full_backup_still_restores() {
    Map<String, String> credential = credential();
    while (ClientShortagePolicy.hasRoomForCredentials(rows())) {
      post(LOGIN, credential);
    }
    Deadline.await(
        () -> "logins stop",
        () -> http.status().writesRefused().orElseThrow().contains("no headroom"));
    assertThat(http.send("POST", LOGIN, Json.write(credential)).statusCode()).isEqualTo(507);
    String backup = directory.resolve("backup").toString();
    pawl("backup", "create", backup);

    assertThat(pawl("restore", backup, "--yes", "--save", backup + ".undo"))
        .contains("Operator token");

    post(LOGIN, credential());
    assertThat(http.get("/v1/values/v" + (values - 1)).statusCode()).isEqualTo(200);
  }

  /** The rows of the small member, once it has every acknowledged write. */
  private RowCount rows() {
    assertThat(cluster.member(1).get("/v1/revision").statusCode()).isEqualTo(200);
    return cluster.member(1).status().rows().orElseThrow();
  }

  private Map<String, String> credential() {
    return Map.of(
        "role_id", "app", "secret_id", field(post(ROLE + "/secret-id", Map.of()), "secret_id"));
  }

  @CanIgnoreReturnValue
  private String post(String target, Object body, String... headers) {
    HttpResponse<String> response = http.send("POST", target, Json.write(body), headers);
    assertThat(response.statusCode()).as("%s: %s", target, response.body()).isBetween(200, 204);
    return response.body();
  }

  @CanIgnoreReturnValue
  private String pawl(String... command) {
    Stream<String> options = Stream.of("--addr", http.url(), Output.UNTIL_DEADLINE);
    Output output = Output.of(Stream.concat(Stream.of(command), options).toArray(String[]::new));
    assertThat(output.code()).as(output.err()).isZero();
    return output.out();
  }

  private static String field(String json, String name) {
    return json.replaceAll("(?s).*\"%s\":\"([^\"]*)\".*".formatted(name), "$1");
  }
}
