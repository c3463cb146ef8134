// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Vault's clients expect of every request. */
final class VaultConventionsTest {
  private final InMemoryApi api = new InMemoryApi(List.of());
  private final Client operator = api.operator;

  @ParameterizedTest
  @ValueSource(strings = {"", "root", "team/a"})
  void a_namespace_is_ignored(String namespace) {
    operator.withHeader("X-Vault-Namespace", namespace).get("sys/policy/default").expect(200);
  }

  @Test
  void a_request_for_response_wrapping_is_refused() {
    operator.withHeader("X-Vault-Wrap-TTL", "60").post("auth/token/create").expect(400, "wrapping");
    api.anonymous("10.0.0.1")
        .withHeader("X-Vault-Wrap-TTL", "60")
        .post("auth/approle/login")
        .expect(400, "wrapping");
  }

  @ParameterizedTest
  @ValueSource(strings = {"?list=true", "?list=True", "?list=1", "/?list=true"})
  void a_get_with_the_list_parameter_is_a_listing(String suffix) {
    assertThat(operator.get("sys/policies/acl" + suffix).text("data.keys"))
        .isEqualTo("[default, root]");
  }

  @Test
  void put_and_post_are_synonyms_and_numbers_may_be_strings() {
    for (String method : List.of("PUT", "POST")) {
      for (String body :
          List.of(
              "{\"ttl\": 90, \"num_uses\": 2}",
              "{\"ttl\": \"90\", \"num_uses\": \"2\"}",
              "{\"ttl\": \"1m30s\", \"num_uses\": 2}")) {
        operator
            .send(method, "auth/token/create", body)
            .expect(200, "\"lease_duration\":90,", "\"num_uses\":2,");
      }
    }
  }

  @Test
  void lease_is_the_former_name_of_ttl() {
    operator
        .post("auth/token/create", "lease", "1m", "ttl", "")
        .expect(200, "\"lease_duration\":60,");
    operator
        .post("auth/token/create", "lease", "1m", "ttl", "2m")
        .expect(200, "\"lease_duration\":120,");
  }

  @ParameterizedTest
  @CsvSource({
    "ttl, -1",
    "ttl, soon",
    "ttl, 999999999d",
    "num_uses, -1",
    "num_uses, 1.5",
    "renewable, maybe"
  })
  void a_malformed_field_is_refused_by_name(String field, String value) {
    operator.post("auth/token/create", field, value).expect(400, field);
  }

  @Test
  void an_empty_segment_is_refused() {
    operator.get("sys/policy//default").expect(400, "//");
  }

  @Test
  void the_probes_ignore_an_invalid_token() {
    Client client = api.withToken("wrong");

    client.get("sys/init").expect(200, "{\"initialized\":true}");
    assertThat(client.race("HEAD", "sys/health", ""))
        .map(InMemoryApi.Reply::status)
        .containsExactlyInAnyOrder(200, 429, 429);
    client.race("HEAD", "sys/health?standbyok=True", "").forEach(reply -> reply.expect(200));
  }

  @Test
  void a_health_check_has_the_fields_that_spring_requires() {
    for (InMemoryApi.Reply reply : operator.race("GET", "sys/health", "")) {
      assertThat(reply.field("performance_standby")).isEqualTo(false);
      assertThat(reply.field("server_time_utc")).isInstanceOf(Long.class);
      assertThat(reply.field("cluster_id")).isInstanceOf(String.class);
    }
  }

  @Test
  void a_health_check_chooses_its_statuses() {
    assertThat(operator.race("GET", "sys/health?activecode=201&standbycode=299", ""))
        .map(InMemoryApi.Reply::status)
        .containsExactlyInAnyOrder(201, 299, 299);
    assertThat(operator.get("sys/health?standbyok=1&activecode=204").expect(204).body()).isEmpty();
    operator.get("sys/health?standbyok=1&activecode=100").expect(400, "activecode");
  }

  /** Vault Agent logs in again if it finds the phrase, which would not help a valid token. */
  @Test
  void only_the_denial_of_an_invalid_token_says_so() {
    api.withToken("wrong")
        .get("sys/policy/default")
        .expect(403, "permission denied", "invalid token");

    Client valid = api.withToken(operator.post("auth/token/create", "policies", "default"));
    assertThat(valid.get("sys/policy/default").expect(403, "permission denied").body())
        .doesNotContain("invalid token");
  }

  @Test
  void only_a_caller_with_access_to_a_path_learns_that_nothing_is_mounted_there() {
    operator.get("nothing/here").expect(404, "no handler for route");
    api.withCertificate("app").get("nothing/here").expect(403, "permission denied");
  }
}
