// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.Rule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Policies through Vault's API, and who gets them. */
final class PolicyApiTest {
  private static final String PROBE = "sys/policy/default";
  private static final Rule MAY_PROBE = Rule.of(PROBE, Capability.READ);

  private final InMemoryApi api = new InMemoryApi(List.of());
  private final Client operator = api.operator;

  private Client withPolicies(String policies) {
    return api.withToken(operator.post("auth/token/create", "policies", policies));
  }

  private static void assertProbe(Client client, int status) {
    client.race("GET", PROBE, "").forEach(reply -> reply.expect(status));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sys/policies/acl", "sys/policy"})
  void both_endpoints_serve_the_same_policies_verbatim(String endpoint) {
    String source = "# Größe\n\n  " + MAY_PROBE + "\n";

    operator.send("PUT", endpoint + "/App", Json.write(Map.of("policy", source))).expect(204);

    assertThat(operator.get("sys/policies/acl/app").field("data"))
        .isEqualTo(Map.of("name", "app", "policy", source));
    assertThat(operator.get("sys/policy/app").field("rules")).isEqualTo(source);
    assertThat(operator.send("LIST", endpoint, "").text("data.keys"))
        .isEqualTo("[app, default, root]");
    operator.send("DELETE", endpoint + "/app", "").expect(204);
    operator.get(endpoint + "/app").expect(404, "{\"errors\":[]}");
    operator.send("DELETE", endpoint + "/app", "").expect(204);
  }

  @Test
  void a_change_applies_to_existing_tokens_on_every_member() {
    Client client = withPolicies("app");
    assertProbe(client, 403);

    api.putPolicy("app", MAY_PROBE);
    assertProbe(client, 200);

    api.putPolicy("app", MAY_PROBE, Rule.of(PROBE, Capability.DENY));
    assertProbe(client, 403);

    api.putPolicy("app", MAY_PROBE);
    assertProbe(client, 200);

    operator.send("DELETE", "sys/policy/app", "").expect(204);
    assertProbe(client, 403);
  }

  @Test
  void a_policy_that_is_refused_leaves_the_old_one_in_force() {
    api.putPolicy("app", MAY_PROBE);

    operator
        .post("sys/policy/app", "policy", "path \"*\" { allowed_parameters = {} }")
        .expect(400, "allowed_parameters");
    operator.post("sys/policy/app", "policy", "\npath {").expect(400, "Line 2");
    operator.post("sys/policy/app", "policy", "").expect(400, "missing policy");

    assertProbe(withPolicies("app"), 200);
  }

  @Test
  void root_cannot_be_changed_and_default_cannot_be_deleted() {
    operator.post("sys/policy/root", "policy", "# empty").expect(400);
    operator.send("DELETE", "sys/policy/root", "").expect(400);
    operator.send("DELETE", "sys/policy/default", "").expect(400);

    api.putPolicy("default", MAY_PROBE);
    assertProbe(api.withCertificate("anyone"), 200);
  }

  @Test
  void a_permission_covers_one_endpoint_and_every_spelling_of_a_name() {
    api.putPolicy(
        "admin",
        Rule.of("sys/policy/*", Capability.UPDATE),
        Rule.of("sys/policy/admin", Capability.DENY));
    Client admin = withPolicies("admin");

    admin.post("sys/policy/app", "policy", "#").expect(204);
    admin.post("sys/policies/acl/app", "policy", "#").expect(403);
    for (String spelling : List.of("admin", "ADMIN", "%61dmin", "admin%20")) {
      admin.post("sys/policy/" + spelling, "policy", "#").expect(403);
    }
  }

  /** Otherwise, a policy administrator could suspend an operator, or lift a suspension. */
  @Test
  void only_an_operator_can_change_the_own_policy_of_a_principal() {
    api.putPolicy("admin", Rule.of("*", Capability.UPDATE, Capability.DELETE, Capability.SUDO));
    Client admin = withPolicies("admin");

    admin.post("sys/policy/principal:ops", "policy", Policy.DENY_ALL.toString()).expect(403);
    admin.send("DELETE", "sys/policy/principal:eve", "").expect(403);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "root",
        "Root",
        "default",
        "admin",
        "App",
        "app ",
        "~61pp",
        "principal:app",
        "x,root"
      })
  void a_name_selects_neither_root_nor_the_policy_of_another(String name) {
    api.putPolicy("admin", MAY_PROBE);
    api.putPolicy("principal:app", MAY_PROBE);
    assertProbe(api.withCertificate("app"), 200);

    Client certificate = api.withCertificate(name);
    assertProbe(certificate, 403);
    assertProbe(api.withToken(certificate.post("auth/cert/login")), 403);
    assertProbe(
        api.withToken(
            operator
                .post("tokens", "name", "app:" + name, "operator", false)
                .expect(200)
                .text("token")),
        403);
  }

  @ParameterizedTest
  @ValueSource(strings = {"root", "ops", "app"})
  void a_display_name_selects_nothing(String name) {
    api.putPolicy("app", MAY_PROBE);
    api.putPolicy("principal:" + name, MAY_PROBE);
    api.putPolicy("principal:token-" + name, MAY_PROBE);

    assertProbe(
        api.withToken(
            operator.post("auth/token/create", "policies", "default", "display_name", name)),
        403);
  }

  @Test
  void nobody_can_take_a_name_that_pawl_assigns() {
    api.withCertificate("auth/approle/app").get("status").expect(401, "NOT_AUTHENTICATED");
    operator.post("tokens", "name", "auth/approle/app", "operator", false).expect(400);
  }

  @Test
  void a_client_can_look_up_its_own_capabilities() {
    api.putPolicy(
        "app",
        Rule.of("secret/*", Capability.READ, Capability.LIST),
        Rule.of("secret/x", Capability.DENY));

    Reply reply =
        withPolicies("app").post("sys/capabilities-self", "paths", "secret/a,secret/x,other");

    assertThat(reply.field("data"))
        .isEqualTo(
            Map.of(
                "secret/a",
                List.of("list", "read"),
                "secret/x",
                List.of("deny"),
                "other",
                List.of("deny")));
  }

  @Test
  void an_explanation_for_a_token_uses_its_policies_and_requires_it_to_be_valid() {
    api.putPolicy("app", MAY_PROBE);
    String accessor =
        operator.post("auth/token/create", "policies", "app", "ttl", 60).text("auth.accessor");
    String query = accessor + "?path=" + PROBE;

    operator.get("access/" + query).expect(200, PROBE);
    operator.get("access/auth/token/" + query).expect(200, PROBE);
    api.advance(Duration.ofMinutes(1));
    operator.get("access/" + query).expect(404, "TOKEN_NOT_FOUND");
  }

  @ParameterizedTest
  @CsvSource({
    "sys/capabilities, token, auth.client_token",
    "sys/capabilities-accessor, accessor, auth.accessor"
  })
  void the_capabilities_of_another_token_are_reported_while_it_is_valid(
      String path, String field, String source) {
    api.putPolicy("reader", Rule.of("a", Capability.READ));
    Reply issued = api.operator.post("auth/token/create", "policies", "reader");
    Object[] query = {field, issued.text(source), "paths", "a,b"};

    assertThat(api.operator.post(path, query).field("data"))
        .isEqualTo(Map.of("a", List.of("read"), "b", List.of("deny")));
    api.withToken(issued).post(path, query).expect(403);

    api.withToken(issued).post("auth/token/revoke-self").expect(204);
    api.operator.post(path, query).expect(400, "token not found");
  }
}
