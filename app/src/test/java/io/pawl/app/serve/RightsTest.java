// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.client.Api;
import io.pawl.app.client.PawlClient;
import io.pawl.app.serve.Cluster.Kind;
import io.pawl.domain.access.Rule.Right;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every member enforces tokens and access rules. */
final class RightsTest {
  @TempDir static Path folder;
  private static Cluster cluster;
  private static PawlClient operator;

  @BeforeAll
  static void start() throws IOException {
    cluster = new Cluster(folder, Kind.IN_THIS_PROCESS, "rocksdb", "mvstore", "rocksdb");
    operator = cluster.client(0);
  }

  @AfterAll
  static void close() throws IOException {
    operator.close();
    cluster.close();
  }

  private static Api.CreatedToken token(String name) {
    return operator.access().createToken(name, false, Optional.empty());
  }

  private static List<Integer> read(Api.CreatedToken token, String target) {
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

  /** Follows changes at each member, until it closes the connection. */
  private static List<CompletableFuture<String>> follow(Api.CreatedToken token, String prefix) {
    String request =
        "GET /v1/changes?prefix=%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n"
            .formatted(prefix, token.token());
    return IntStream.range(0, cluster.size())
        .mapToObj(
            i ->
                CompletableFuture.supplyAsync(() -> raw(cluster.member(i), request))
                    .orTimeout(20, TimeUnit.SECONDS))
        .toList();
  }

  private static String raw(Http member, String request) {
    try {
      return member.raw(request);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void awaitOpen(String name, List<CompletableFuture<String>> streams) {
    operator.put(name, "text").orThrow();
    assertThat(streams).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void a_revoked_token_loses_access_immediately_even_on_open_connections_and_streams() {
    operator.put("alice/a", "text").orThrow();
    Api.CreatedToken token = token("alice");
    Api.CreatedToken other = token("alice");
    assertThat(read(token, "/v1/values/alice/a")).containsOnly(200);
    assertThat(read(token, "/v1/values/bob/a")).containsOnly(403);
    List<CompletableFuture<String>> streams = follow(token, "alice/");
    awaitOpen("alice/b", streams);

    operator.access().revoke(token.id());

    assertThat(read(token, "/v1/values/alice/a")).containsOnly(401);
    assertThat(streams).allSatisfy(ended -> assertThat(ended.join()).startsWith("HTTP/1.1 200"));
    assertThat(read(other, "/v1/values/alice/a")).containsOnly(200);
  }

  @Test
  void a_denied_principal_loses_access_immediately() {
    operator.put("shared/a", "text").orThrow();
    Api.CreatedToken token = token("bob");
    operator.access().allow("bob", Right.READ, "shared/");
    assertThat(read(token, "/v1/values/shared/a")).containsOnly(200);
    assertThat(cluster.member(0).put("shared/a", "text", "X-Vault-Token", token.token()).body())
        .contains("pawl allow bob write shared/");
    List<CompletableFuture<String>> streams = follow(token, "shared/");
    awaitOpen("shared/a", streams);

    operator.access().deny("bob");

    assertThat(read(token, "/v1/values/shared/a")).containsOnly(403);
    assertThat(read(token, "/v1/values/bob/a")).containsOnly(403);
    assertThat(streams).allSatisfy(ended -> assertThat(ended.join()).startsWith("HTTP/1.1 200"));
  }

  @Test
  void a_token_expires_after_its_ttl() {
    operator.put("carol/a", "text").orThrow();
    Api.CreatedToken token =
        operator.access().createToken("carol", false, Optional.of(Duration.ofSeconds(2)));

    assertThat(operator.access().tokens())
        .anySatisfy(
            known -> {
              assertThat(known.id()).isEqualTo(token.id());
              assertThat(known.expires()).isPresent();
            });
    Http.await(
        () -> "the token has expired", () -> read(token, "/v1/values/carol/a").contains(401));
  }

  /** Otherwise, a client could fill the disk by logging in repeatedly. */
  @Test
  void a_principal_keeps_at_most_a_hundred_expiring_tokens() {
    Api.CreatedToken lasting = token("erin");
    for (int i = 0; i < 102; i++) {
      var unused = operator.access().createToken("erin", false, Optional.of(Duration.ofHours(1)));
    }

    assertThat(operator.access().tokens())
        .filteredOn(known -> known.name().equals("erin"))
        .hasSize(101)
        .extracting(Api.Token::id)
        .contains(lasting.id());
  }

  /** Members store only a digest of each token. */
  @Test
  void a_token_is_never_written_to_disk() throws IOException {
    Api.CreatedToken token = token("dave");

    assertThat(Folders.containing(token.token(), folder)).isEmpty();
    assertThat(token.toString()).doesNotContain(token.token());
  }

  @Test
  void removing_the_rule_with_the_empty_prefix_removes_only_that_rule() {
    operator.put("frank/a", "text").orThrow();
    Api.CreatedToken token = token("frank");
    operator.access().allow("frank", Right.READ, "");

    operator.access().remove("frank", "");
    assertThat(cluster.member(0).send("DELETE", "/v1/access/frank?prefx=a", "").statusCode())
        .isEqualTo(400);

    assertThat(read(token, "/v1/values/other/a")).containsOnly(403);
    assertThat(read(token, "/v1/values/frank/a")).containsOnly(200);
  }

  @Test
  void a_get_neither_issues_nor_revokes_a_token() {
    Api.CreatedToken token = token("grace");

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
        assertThat(cluster.member(i).raw(request)).matches("(?s)HTTP/1.1 40[01] .*");
      }
    }
  }
}
