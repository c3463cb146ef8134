// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features;

import static io.pawl.secrets.features.TestFeatures.APPROLE;
import static io.pawl.secrets.features.TestFeatures.GROUPS;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request that succeeds with less effect than it asked for says so. */
final class WarningsTest {
  private static final String CREATE = "auth/token/create";
  private static final String ROLE = "auth/approle/role/web";

  private final InMemoryApi api = new InMemoryApi(List.of(KV, GROUPS, LOGIN, APPROLE));
  private final Client operator = api.operator;

  WarningsTest() {
    operator.post("sys/auth/approle", "type", "approle").expect(204);
  }

  @Test
  void tokens_roles_and_groups_warn_of_unknown_policies() {
    api.putPolicy("billing", Rule.of("billing", Capability.READ));
    for (String policies : List.of("billing,default", "biling,default")) {
      List<Reply> replies =
          List.of(
              operator.post(CREATE, "policies", policies),
              operator.post(ROLE, "token_policies", policies),
              operator.post(
                  "identity/group",
                  "name",
                  policies.substring(0, 6),
                  "type",
                  "external",
                  "policies",
                  policies),
              operator.post("identity/group/name/billin", "policies", policies));

      for (Reply reply : replies) {
        assertThat(reply.status()).isIn(200, 204);
        assertThat(reply.body().contains("does not exist"))
            .as(reply.body())
            .isEqualTo(policies.startsWith("biling"));
      }
    }
  }

  @Test
  void a_member_that_lags_does_not_take_a_new_policy_for_unknown() {
    for (String policy : List.of("first", "second", "third")) {
      api.pauseFollowers(Duration.ofMillis(500));
      api.putPolicy(policy, Rule.of("billing", Capability.READ));

      assertThat(operator.post(CREATE, "policies", policy).expect(200).body())
          .doesNotContain("does not exist");
      api.advance(Duration.ofSeconds(1));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ttl, 0, TTL, 768h",
    "period, 0, period, 768h",
    "ttl, 90m, TTL, 1h30m",
    "period, 1h, period, 1h"
  })
  void tokens_roles_and_logins_warn_of_a_capped_lifetime(
      String field, String max, String name, String granted) {
    String[] warning = {"The " + name + " of 1000h exceeds", "capped at " + granted + "."};

    operator.post(CREATE, field, "1000h", "explicit_max_ttl", max).expect(200, warning);
    operator.post(ROLE, field, "1000h", "explicit_max_ttl", max).expect(200, warning);
    logIn().expect(200, warning);
  }

  @Test
  void a_lifetime_that_is_granted_in_full_has_no_warning() {
    operator.post(ROLE, "token_ttl", "768h", "token_max_ttl", "768h").expect(204);

    assertThat(logIn().expect(200).field("warnings")).isNull();
    assertThat(operator.post(CREATE, "policies", "root", "ttl", "768h").field("warnings")).isNull();
    operator.post(ROLE, "token_max_ttl", "769h").expect(200, "token_max_ttl of 769h exceeds");
  }

  @Test
  void a_renewal_warns_once_it_reaches_the_maximum() {
    Client holder = api.withToken(operator.post(CREATE, "ttl", "1h", "explicit_max_ttl", "90m"));
    assertThat(holder.post("auth/token/renew-self").expect(200).field("warnings")).isNull();

    api.advance(Duration.ofMinutes(40));

    holder.post("auth/token/renew-self").expect(200, "The TTL of 1h exceeds");
  }

  @Test
  void a_top_level_cas_is_ignored_with_a_warning() {
    Map<String, String> data = Map.of("a", "b");

    operator.post("secret/data/db", "data", data, "cas", 7).expect(200, "cas was ignored");
    operator
        .post("secret/data/db", "data", data, "cas", 1, "options", Map.of("cas", 7))
        .expect(400, "check-and-set");
  }

  private Reply logIn() {
    return api.anonymous("10.0.0.1")
        .post(
            "auth/approle/login",
            "role_id",
            operator.get(ROLE + "/role-id").text("data.role_id"),
            "secret_id",
            operator.post(ROLE + "/secret-id").text("data.secret_id"));
  }
}
