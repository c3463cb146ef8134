// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.service.access.TokenListing;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of a token, through Vault's API and across three members. */
final class TokenApiTest {
  private static final String CREATE = "auth/token/create";
  private static final String LOOKUP_SELF = "auth/token/lookup-self";
  private static final String RENEW_SELF = "auth/token/renew-self";

  private final InMemoryApi api = new InMemoryApi(List.of());
  private final Client operator = api.operator;

  TokenApiTest() {
    api.putPolicy("issuer", Rule.of("auth/token/create*", Capability.UPDATE));
    api.putPolicy("sudo", Rule.of("auth/token/create*", Capability.UPDATE, Capability.SUDO));
    api.putPolicy("editor", Rule.of("sys/policy/scratch", Capability.UPDATE));
  }

  private Client withPolicies(String policies) {
    return api.withToken(operator.post(CREATE, "policies", policies));
  }

  private static void assertValid(Client client) {
    client.race("GET", LOOKUP_SELF, "").forEach(reply -> reply.expect(200));
  }

  private static void assertInvalid(Client client) {
    client
        .race("GET", LOOKUP_SELF, "")
        .forEach(reply -> reply.expect(403, "permission denied", "invalid token"));
  }

  @Test
  void a_lookup_describes_the_token_as_it_was_requested() {
    Reply issued =
        operator.post(
            CREATE,
            "policies",
            List.of("Issuer"),
            "ttl",
            "1h30m",
            "explicit_max_ttl",
            "7200",
            "num_uses",
            "5",
            "renewable",
            "false",
            "display_name",
            "ci/job.",
            "meta",
            Map.of("team", "a"));
    api.advance(Duration.ofMinutes(30));

    assertThat(issued.field("auth.lease_duration")).isEqualTo(5400L);
    assertThat(api.withToken(issued).get(LOOKUP_SELF).field("data"))
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("id", issued.field("auth.client_token"))
        .containsEntry("accessor", issued.field("auth.accessor"))
        .containsEntry("policies", List.of("default", "issuer"))
        .containsEntry("creation_ttl", 5400L)
        .containsEntry("ttl", 3599L)
        .containsEntry("explicit_max_ttl", 7200L)
        .containsEntry("num_uses", 4L)
        .containsEntry("renewable", false)
        .containsEntry("display_name", "token-ci-job")
        .containsEntry("meta", Map.of("team", "a"))
        .containsEntry("type", "service")
        .containsKey("expire_time");
  }

  @Test
  void a_child_has_the_policies_of_its_parent_or_some_of_them() {
    Client parent = withPolicies("issuer,editor");

    assertThat(parent.post(CREATE).text("auth.policies")).isEqualTo("[default, editor, issuer]");
    assertThat(parent.post(CREATE, "policies", "editor").text("auth.policies"))
        .isEqualTo("[default, editor]");
    assertThat(
            parent
                .post(CREATE, "policies", "editor", "no_default_policy", true)
                .text("auth.policies"))
        .isEqualTo("[editor]");
    for (String path : List.of(CREATE, "auth/token/create-orphan")) {
      parent
          .post(path, "policies", "editor,sudo")
          .expect(400, "child policies must be subset of parent");
      parent.post(path, "policies", "principal:ops").expect(400, "subset of parent");
    }
  }

  /** This is what {@code vault token create -policy="$UNSET"} sends. */
  @Test
  void a_blank_policy_name_does_not_inherit_the_creators_policies() {
    for (Client creator : List.of(operator, withPolicies("issuer"))) {
      assertThat(creator.post(CREATE, "policies", List.of("")).text("auth.policies"))
          .isEqualTo("[default]");
    }
  }

  /**
   * Revocations are exempt from the disk reserve, so one that can be repeated could fill a disk.
   */
  @Test
  void a_revocation_that_its_idempotency_key_rules_out_is_not_appended_to_the_log() {
    String accessor = operator.post(CREATE).text("auth.accessor");
    api.advance(Duration.ofSeconds(1));
    var applied = api.states().get(0).applied();

    operator
        .withHeader("Idempotency-Key", "999999-abcdefgh")
        .post("auth/token/revoke-accessor", "accessor", accessor)
        .expect(400, "idempotency key");

    api.advance(Duration.ofSeconds(1));
    assertThat(api.states().get(0).applied()).isEqualTo(applied);
  }

  @Test
  void other_policies_a_period_and_no_parent_require_sudo() {
    Client plain = withPolicies("issuer");
    Client sudo = withPolicies("sudo");

    Map.of("policies", "editor", "period", "1h", "no_parent", "true")
        .forEach(
            (field, value) -> {
              plain.post(CREATE, field, value).expect(400);
              plain.post(CREATE + "-orphan", field, value).expect(400);
              sudo.post(CREATE, field, value).expect(200);
            });
    sudo.post(CREATE, "policies", " ROOT ").expect(400, "root tokens may not be created");
  }

  @ParameterizedTest
  @CsvSource({"bound_cidrs, 10.0.0.0/8", "id, chosen", "entity_alias, x", "type, batch"})
  void an_unsupported_field_is_refused_by_name(String field, String value) {
    operator.post(CREATE, field, value).expect(400, field);
  }

  @ParameterizedTest
  @ValueSource(strings = {"revoke-self", "revoke", "revoke-accessor"})
  void a_revocation_ends_all_descendants_on_every_member_but_no_orphan(String endpoint) {
    Reply issued = operator.post(CREATE, "policies", "issuer");
    Client parent = api.withToken(issued);
    Client child = api.withToken(parent.post(CREATE));
    Client grandchild = api.withToken(child.post(CREATE));
    Client orphan = api.withToken(child.post("auth/token/create-orphan"));
    assertValid(grandchild);

    String path = "auth/token/" + endpoint;
    Reply revoked =
        switch (endpoint) {
          case "revoke" -> operator.post(path, "token", issued.text("auth.client_token"));
          case "revoke-accessor" -> operator.post(path, "accessor", issued.text("auth.accessor"));
          default -> parent.post(path);
        };

    revoked.expect(204);
    Stream.of(grandchild, child, parent).forEach(TokenApiTest::assertInvalid);
    assertValid(orphan);
  }

  @Test
  void a_child_does_not_outlive_its_parent() {
    Client parent = api.withToken(operator.post(CREATE, "policies", "issuer", "ttl", 60));
    Client child = api.withToken(parent.post(CREATE, "ttl", "1h"));
    assertValid(child);

    api.advance(Duration.ofMinutes(1));

    assertInvalid(child);
  }

  @Test
  void a_token_can_be_renewed_up_to_its_maximum_ttl() {
    Client client =
        api.withToken(
            operator.post(CREATE, "policies", "default", "ttl", 60, "explicit_max_ttl", 150));

    api.advance(Duration.ofSeconds(50));
    assertThat(client.post(RENEW_SELF).field("auth.lease_duration")).isEqualTo(60L);
    api.advance(Duration.ofSeconds(50));
    assertThat(client.post(RENEW_SELF, "increment", "1h").field("auth.lease_duration"))
        .isEqualTo(49L);
    api.advance(Duration.ofSeconds(49));
    assertValid(client);
    api.advance(Duration.ofSeconds(1));

    assertInvalid(client);
    client.post(RENEW_SELF).expect(403, "invalid token");
  }

  @Test
  void a_periodic_token_lives_for_as_long_as_it_is_renewed() {
    Client client = api.withToken(operator.post(CREATE, "policies", "default", "period", "240h"));

    // Longer than the maximum TTL of other tokens.
    for (int i = 0; i < 5; i++) {
      api.advance(Duration.ofDays(9));
      assertThat(client.post(RENEW_SELF, "increment", 1).field("auth.lease_duration"))
          .isEqualTo(Duration.ofDays(10).toSeconds());
    }
    api.advance(Duration.ofDays(10));

    assertInvalid(client);
  }

  @Test
  void the_default_and_maximum_ttl_is_32_days() {
    for (String ttl : List.of("", "9999h")) {
      assertThat(
              operator.post(CREATE, "policies", "default", "ttl", ttl).field("auth.lease_duration"))
          .isEqualTo(Duration.ofDays(32).toSeconds());
    }
  }

  @Test
  void only_a_root_token_that_never_expires_can_create_another_one() {
    Client expiring = api.withToken(operator.post(CREATE, "ttl", "1h"));

    assertThat(api.withToken(operator.post(CREATE)).post(CREATE).field("auth.lease_duration"))
        .isEqualTo(0L);
    expiring.post(CREATE).expect(400, "cannot create non-expiring root tokens");
    assertThat(expiring.post(CREATE, "explicit_max_ttl", "100d").field("auth.lease_duration"))
        .isEqualTo(Duration.ofDays(100).toSeconds());
  }

  @Test
  void a_token_that_is_not_renewable_keeps_its_expiry() {
    Client client = api.withToken(operator.post(CREATE, "ttl", 60, "renewable", false));

    client.post(RENEW_SELF, "increment", "1h").expect(400, "lease is not renewable");
    api.advance(Duration.ofMinutes(1));

    assertInvalid(client);
  }

  @Test
  void an_accessor_manages_a_token_without_revealing_or_replacing_it() {
    Reply issued = operator.post(CREATE, "policies", "default", "ttl", 60);
    String accessor = issued.text("auth.accessor");
    String secret = issued.text("auth.client_token");

    Reply renewed =
        operator.post("auth/token/renew-accessor", "accessor", accessor, "increment", 600);
    Reply found = operator.post("auth/token/lookup-accessor", "accessor", accessor);

    assertThat(found.field("data.ttl")).isEqualTo(599L);
    assertThat(renewed.body() + found.body()).doesNotContain(secret);
    operator.post("auth/token/lookup", "token", secret).expect(200, accessor);
    assertInvalid(api.withToken(accessor));
    api.advance(Duration.ofMinutes(10));
    operator
        .post("auth/token/lookup-accessor", "accessor", accessor)
        .expect(400, "invalid accessor");
    operator.post("auth/token/renew", "token", secret).expect(400, "token not found");
    operator.post("auth/token/lookup", "token", secret).expect(403, "bad token");
  }

  @Test
  void listing_the_accessors_requires_sudo_and_omits_invalid_tokens() {
    api.putPolicy("list", Rule.of("auth/token/accessors", Capability.LIST));
    Reply lister = operator.post(CREATE, "policies", "list");
    operator.post(CREATE, "ttl", 1).expect(200);
    api.advance(Duration.ofSeconds(1));

    api.withToken(lister).send("LIST", "auth/token/accessors", "").expect(403, "sudo");
    api.putPolicy("list", Rule.of("auth/token/accessors/*", Capability.LIST, Capability.SUDO));

    assertThat(api.withToken(lister).get("auth/token/accessors/?list=true").field("data.keys"))
        .isEqualTo(List.of(lister.text("auth.accessor")));
  }

  @Test
  @Tag("faults")
  void the_list_of_accessors_is_complete_or_refused() {
    addTokens(0, TokenListing.MAX_LISTED_ACCESSORS);
    assertThat((List<?>) operator.send("LIST", "auth/token/accessors", "").field("data.keys"))
        .hasSize(TokenListing.MAX_LISTED_ACCESSORS);

    addTokens(-1, 0);
    operator.send("LIST", "auth/token/accessors", "").expect(422, "pawl token list");
  }

  private void addTokens(int from, int to) {
    api.commit(
        IntStream.range(from, to)
            .mapToObj(i -> AccessFixtures.create(AccessFixtures.token("secret" + i, "app", false)))
            .toList());
  }

  @Test
  void denying_a_display_name_is_refused_with_the_commands_that_work() {
    var issued = operator.post("auth/token/create", "policies", "default", "display_name", "Dana");
    String id = issued.text("auth.accessor");

    operator
        .send("DELETE", "access/dana", "")
        .expect(404, "token-Dana (auth/token/%s)?".formatted(id));
    assertValid(api.withToken(issued));

    operator.send("DELETE", "access/auth/token/" + id, "").expect(200);
    api.withToken(issued).get(LOOKUP_SELF).expect(403, "pawl deny");
  }

  @Test
  void an_unknown_name_is_denied_only_if_it_is_declared_new() {
    api.putPolicy("principal:billing", Rule.of("secret/*", Capability.READ));
    Client unknown = api.withCertificate("biling");

    operator
        .send("DELETE", "access/biling", "")
        .expect(404, "Did you mean the application app:billing?");

    operator.send("DELETE", "access/app:biling?prefx=a", "").expect(400);
    assertValid(unknown);

    operator.send("DELETE", "access/app:biling?new=true", "").expect(200);
    unknown.get(LOOKUP_SELF).expect(403, "pawl deny");
  }

  @Test
  void a_principal_cannot_escape_a_denial_by_creating_tokens() {
    api.putPolicy("principal:app", Rule.of("auth/token/create*", Capability.UPDATE));
    Client orphan =
        api.withToken(
            api.withCertificate("app").post("auth/token/create-orphan", "policies", "default"));
    assertValid(orphan);

    operator.send("DELETE", "access/app", "").expect(200);

    orphan.get(LOOKUP_SELF).expect(403, "pawl deny");
  }

  @Test
  void a_sweep_removes_the_invalid_tokens_and_no_others() {
    Reply live = operator.post(CREATE, "ttl", "1h");
    operator.post(CREATE, "ttl", 1).expect(200);
    Client parent = withPolicies("issuer");
    // More than one batch.
    for (int i = 0; i <= TokenChange.Sweep.MAX_TOKENS; i++) {
      parent.post(CREATE).expect(200);
    }
    parent.post("auth/token/revoke-self").expect(204);

    api.runJobs();

    for (State state : api.states()) {
      assertThat(TokenTable.list(state, Bytes.EMPTY, StatePage.MAX_ITEMS).items())
          .map(Token::accessor)
          .containsExactly(live.text("auth.accessor"));
    }
  }

  @Test
  void the_audit_log_tells_the_tokens_of_one_principal_apart() {
    Client app = api.withCertificate("app");
    Reply first = app.post("auth/cert/login");
    Reply second = app.post("auth/cert/login");

    api.withToken(first).get(LOOKUP_SELF).expect(200);
    api.withToken(second).get("sys/policy/default").expect(403);

    assertThat(api.auditLog())
        .filteredOn(
            record -> record.principal().equals("app") && !record.outcome().equals("started"))
        .map(
            record ->
                "%s %s %s"
                    .formatted(record.token().orElse("-"), record.operation(), record.resources()))
        .containsExactlyInAnyOrder(
            "- token.login [%s]".formatted(first.text("auth.accessor")),
            "- token.login [%s]".formatted(second.text("auth.accessor")),
            "%s token.lookup-self []".formatted(first.text("auth.accessor")),
            "%s policy.get [default]".formatted(second.text("auth.accessor")));
  }

  @ParameterizedTest
  @CsvSource({"POST, lookup-self, UPDATE", "GET, lookup, READ", "POST, lookup, UPDATE"})
  void a_lookup_that_names_no_token_describes_the_callers(
      String method, String endpoint, Capability capability) {
    String path = "auth/token/" + endpoint;
    Reply issued = api.operator.post("auth/token/create", "policies", "lookup");
    Client client = api.withToken(issued);
    client.send(method, path, "{}").expect(403);

    api.putPolicy("lookup", Rule.of(path, capability));

    client.send(method, path, "{}").expect(200, issued.text("auth.accessor"));
    client.send(method, path + "?token=other", "{}").expect(400, "URL");
  }

  @ParameterizedTest
  @CsvSource({"'', 200", "app, 200", "read-only, 400"})
  void a_certificate_login_cannot_select_a_role(String name, int status) {
    api.withCertificate("app").post("auth/cert/login", "name", name).expect(status);
  }
}
