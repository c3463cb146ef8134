// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tokens that serve a limited number of requests, across three members. */
final class TokenUseLimitTest {
  private static final String CREATE = "auth/token/create";
  private static final String LOOKUP_SELF = "auth/token/lookup-self";
  private static final String RENEW_SELF = "auth/token/renew-self";

  private final InMemoryApi api = new InMemoryApi(List.of());
  private final Client operator = api.operator;

  TokenUseLimitTest() {
    api.putPolicy("editor", Rule.of("sys/policy/scratch", Capability.UPDATE));
  }

  private static void assertInvalid(Client client) {
    client
        .race("GET", LOOKUP_SELF, "")
        .forEach(reply -> reply.expect(403, "permission denied", "invalid token"));
  }

  @Test
  void the_last_use_of_a_token_cannot_renew_it() {
    Client client = api.withToken(operator.post(CREATE, "ttl", "1h", "num_uses", 2));

    client.post(RENEW_SELF).expect(200);
    client.post(RENEW_SELF).expect(400, "token not found");
  }

  /** The pipeline authenticates a request with a long body twice. */
  @ParameterizedTest
  @CsvSource({"1, 0", "1, 20000", "2, 0", "2, 20000"})
  void a_token_raced_across_members_serves_exactly_as_many_requests_as_it_has_uses(
      int uses, int padding) {
    String body = "{\"policy\": \"#%s\"}".formatted("x".repeat(padding));
    for (int round = 0; round < 6; round++) {
      Client client = api.withToken(operator.post(CREATE, "policies", "editor", "num_uses", uses));

      List<Reply> replies = client.race("PUT", "sys/policy/scratch", body);

      assertThat(replies)
          .map(Reply::status)
          .containsOnly(204, 403)
          .filteredOn(status -> status == 204)
          .hasSize(uses);
      assertInvalid(client);
    }
  }

  @Test
  void a_single_use_token_serves_exactly_one_read() {
    Client client = api.withToken(operator.post(CREATE, "num_uses", 1));

    assertThat(client.race("GET", LOOKUP_SELF, ""))
        .map(Reply::status)
        .containsExactlyInAnyOrder(200, 403, 403);
  }

  @ParameterizedTest
  @CsvSource({"GET, sys/policy/default, 403", "POST, sys/policy/scratch, 400", "GET, status, 200"})
  void every_request_spends_a_use_whatever_its_outcome(String method, String path, int status) {
    Client client = api.withToken(operator.post(CREATE, "policies", "editor", "num_uses", 2));

    client.send(method, path, "").expect(status);

    client.get(LOOKUP_SELF).expect(200);
    assertInvalid(client);
  }

  @Test
  void a_token_with_a_use_limit_cannot_create_tokens() {
    Client client = api.withToken(operator.post(CREATE, "num_uses", 9));

    client.post(CREATE).expect(400, "restricted use token");
    client.post("auth/token/create-orphan").expect(400, "restricted use token");
  }
}
