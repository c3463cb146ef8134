// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.server.http.InMemoryApi;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every member enforces tokens and policies. */
final class AccessControlTest {
  @TempDir static Path directory;
  private static TestCluster cluster;
  private static PawlClient operator;

  private final List<ChangeStream> streams = new ArrayList<>();

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster(directory, Kind.IN_PROCESS, "rocksdb", "mvstore", "rocksdb");
    operator = cluster.client(0);
  }

  @AfterEach
  void closeStreams() throws IOException {
    for (ChangeStream stream : streams) {
      stream.socket.close();
    }
  }

  @AfterAll
  static void close() throws IOException {
    operator.close();
    cluster.close();
  }

  /** A token for a principal that may write the values under its own name. */
  private static AccessApi.CreateTokenResponse token(String principal) {
    return cluster.member(0).createToken(principal);
  }

  private static List<Integer> read(AccessApi.CreateTokenResponse token, String target) {
    return IntStream.range(0, cluster.size())
        .map(
            i ->
                cluster
                    .member(i)
                    .send("GET", target, "", "X-Vault-Token", token.token())
                    .statusCode())
        .boxed()
        .toList();
  }

  /** A change stream on one member, read from a raw socket so that no client reconnects it. */
  private static final class ChangeStream {
    private final Socket socket;
    private final BufferedReader response;

    ChangeStream(TestHttpClient member, AccessApi.CreateTokenResponse token, String prefix)
        throws IOException {
      socket = member.connect();
      response = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      String request =
          "GET /v1/changes?prefix=%s HTTP/1.1\r\nAuthorization: Bearer %s\r\n\r\n"
              .formatted(prefix, token.token());
      socket.getOutputStream().write(request.getBytes(UTF_8));
      assertThat(response.readLine()).startsWith("HTTP/1.1 200");
    }

    /** Reads until a change to the value arrives (true) or the member ends the stream (false). */
    boolean delivers(String name) {
      return response.lines().anyMatch(line -> line.contains(name));
    }
  }

  /** Opens a change stream on every member, and confirms that each one delivers changes. */
  private void openStreams(AccessApi.CreateTokenResponse token, String prefix) throws IOException {
    for (int i = 0; i < cluster.size(); i++) {
      streams.add(new ChangeStream(cluster.member(i), token, prefix));
    }
    operator.put("secret/" + prefix + "before", "text");
    assertThat(streams).allMatch(stream -> stream.delivers(prefix + "before"));
  }

  private void assertStreamsEndBeforeTheNextChange(String prefix) {
    operator.put("secret/" + prefix + "after", "text");
    assertThat(streams).isNotEmpty().noneMatch(stream -> stream.delivers(prefix + "after"));
  }

  @Test
  void a_revoked_token_loses_access_immediately_even_on_open_connections_and_streams()
      throws IOException {
    operator.put("secret/alice/a", "text");
    AccessApi.CreateTokenResponse token = token("alice");
    AccessApi.CreateTokenResponse other = token("alice");
    assertThat(read(token, "/v1/values/alice/a")).containsOnly(200);
    assertThat(read(token, "/v1/values/bob/a")).containsOnly(403);
    openStreams(token, "alice/");

    operator.access().revokeToken(token.id());

    assertThat(read(token, "/v1/values/alice/a")).containsOnly(401);
    assertStreamsEndBeforeTheNextChange("alice/");
    assertThat(read(other, "/v1/values/alice/a")).containsOnly(200);
  }

  @Test
  void a_denied_principal_loses_access_immediately() throws IOException {
    operator.put("secret/shared/a", "text");
    AccessApi.CreateTokenResponse token = token("bob");
    operator.access().allow("app:bob", Level.READ, "secret/shared/");
    assertThat(read(token, "/v1/values/shared/a")).containsOnly(200);
    assertThat(cluster.member(0).put("shared/a", "text", "X-Vault-Token", token.token()).body())
        .contains("bob has no policy that grants", "secret/data/shared/a");
    openStreams(token, "shared/");

    operator.access().deny("bob");

    assertThat(read(token, "/v1/values/shared/a")).containsOnly(403);
    assertThat(read(token, "/v1/values/bob/a")).containsOnly(403);
    assertStreamsEndBeforeTheNextChange("shared/");
  }

  @Test
  void a_token_expires_after_its_ttl_and_the_leader_then_removes_it() {
    operator.put("secret/carol/a", "text");
    operator.access().allow("app:carol", Level.READ, "secret/carol/");
    AccessApi.CreateTokenResponse longLived =
        operator.access().createToken("carol", false, Optional.of(Duration.ofHours(1)));
    long before = revision();
    AccessApi.CreateTokenResponse shortLived =
        operator.access().createToken("carol", false, Optional.of(Duration.ofSeconds(1)));

    Deadline.await(
        () -> "every member rejects the expired token",
        () -> read(shortLived, "/v1/values/carol/a").stream().allMatch(status -> status == 401));

    assertThat(read(longLived, "/v1/values/carol/a")).containsOnly(200);
    assertThat(operator.access().tokens())
        .filteredOn(listed -> listed.id().equals(longLived.id()))
        .singleElement()
        .satisfies(listed -> assertThat(listed.expires()).isPresent());
    // The creation took one revision, and nothing else writes.
    Deadline.await(() -> "the leader sweeps", () -> revision() > before + 1);
    assertThatThrownBy(() -> operator.access().revokeToken(shortLived.id()))
        .hasMessageContaining("TOKEN_NOT_FOUND");
  }

  @Test
  void a_token_is_listed_with_the_earliest_expiry_among_its_ancestors() {
    String token = operator.access().createToken("heir", true, Optional.empty()).token();
    for (String ttl : List.of("1h", "3h", "2h")) {
      String request = Json.write(Map.of("ttl", ttl));
      String body =
          cluster
              .member(0)
              .send("POST", "/v1/auth/token/create", request, "X-Vault-Token", token)
              .body();
      token = body.replaceFirst("(?s).*\"client_token\":\"([^\"]+)\".*", "$1");
    }

    List<Instant> expiries =
        operator.access().tokens().stream()
            .filter(listed -> listed.name().equals("heir"))
            .flatMap(listed -> listed.expires().stream())
            .toList();

    assertThat(expiries).hasSize(3).allMatch(Instant.now().plus(Duration.ofMinutes(61))::isAfter);
  }

  private static long revision() {
    return Json.read(cluster.member(0).get("/v1/revision").body(), Api.WriteResponse.class)
        .revision();
  }

  @Test
  void a_single_use_token_raced_across_the_members_serves_exactly_one_request() {
    operator.put("secret/erin/a", "text");
    for (int round = 0; round < 5; round++) {
      String issued =
          cluster.member(0).send("POST", "/v1/auth/token/create", "{\"num_uses\": 1}").body();
      String token = new InMemoryApi.Reply(200, issued).text("auth.client_token");

      List<CompletableFuture<Integer>> requests =
          IntStream.range(0, cluster.size())
              .mapToObj(cluster::member)
              .map(
                  member ->
                      CompletableFuture.supplyAsync(
                          () ->
                              member
                                  .send("GET", "/v1/values/erin/a", "", "X-Vault-Token", token)
                                  .statusCode(),
                          task -> new Thread(task).start()))
              .toList();

      assertThat(requests).map(CompletableFuture::join).containsExactlyInAnyOrder(200, 401, 401);
      // Leaves nothing to sweep while another test counts revisions.
      cluster.member(0).send("POST", "/v1/auth/token/revoke", Json.write(Map.of("token", token)));
    }
  }

  /** Members store only a digest of each token. */
  @Test
  void a_token_is_never_written_to_disk() throws IOException {
    AccessApi.CreateTokenResponse token = token("dave");
    operator.put("secret/after-the-token", "text");
    // The name of a value is readable once the store has been synced, which shows that it has.
    var unused = operator.cluster().takeSnapshot();

    assertThat(TestDirectories.filesContaining("after-the-token", directory))
        .as("files with the token's record")
        .isNotEmpty();
    assertThat(TestDirectories.filesContaining(token.token(), directory)).isEmpty();
    assertThat(token.toString()).doesNotContain(token.token());
  }

  @Test
  void removing_the_rule_with_the_empty_prefix_removes_only_that_rule() {
    operator.put("secret/frank/a", "text");
    AccessApi.CreateTokenResponse token = token("frank");
    operator.access().allow("app:frank", Level.READ, "secret/");

    operator.access().disallow("frank", "secret/");
    assertThat(cluster.member(0).send("DELETE", "/v1/access/frank?prefx=a", "").statusCode())
        .isEqualTo(400);

    assertThat(read(token, "/v1/values/other/a")).containsOnly(403);
    assertThat(read(token, "/v1/values/frank/a")).containsOnly(200);
  }

  @Test
  void a_get_neither_issues_nor_revokes_a_token() {
    AccessApi.CreateTokenResponse token = token("grace");

    assertThat(read(token, "/v1/auth/token/revoke-self")).containsOnly(405);
    assertThat(read(token, "/v1/auth/cert/login")).containsOnly(405);
    assertThat(read(token, "/v1/auth/token/lookup-self")).containsOnly(200);
  }

  /**
   * Without TLS, a request with no token acts as an operator, so ignoring the header would escalate
   * privileges.
   */
  @Test
  void a_malformed_authorization_header_is_an_invalid_token_on_every_member() throws IOException {
    for (String header : List.of("Bearer\r\n \r\n ", "Bearer", "Basic b3BzOg==", "")) {
      for (int i = 0; i < cluster.size(); i++) {
        String request =
            "GET /v1/keys HTTP/1.1\r\nAuthorization: %s\r\nConnection: close\r\n\r\n"
                .formatted(header);
        assertThat(cluster.member(i).sendRaw(request)).matches("(?s)HTTP/1.1 40[01] .*");
      }
    }
  }
}
