// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login;

import static io.pawl.secrets.features.TestFeatures.APPROLE;
import static io.pawl.secrets.features.TestFeatures.JWT;
import static io.pawl.secrets.features.TestFeatures.KUBERNETES;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.features.TestFeatures.OIDC;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.features.SynchronousProviders;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.Rule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the roles of all login methods have in common, with AppRole as the example. */
final class RoleApiTest {
  private static final String ROLES = "auth/approle/role/";
  private static final String WEB = ROLES + "web";
  private static final String RENEW_SELF = "auth/token/renew-self";

  private final SynchronousProviders providers = new SynchronousProviders();
  private final List<Feature> features =
      List.of(providers.asFeature(), KV, LOGIN, APPROLE, JWT, OIDC, KUBERNETES);
  private final InMemoryApi api = new InMemoryApi(features);
  private final Client operator = api.operator;

  RoleApiTest() {
    operator.post("sys/auth/approle", "type", "approle").expect(204);
    List.of("a", "b").forEach(name -> api.putPolicy(name, Rule.of(name, Capability.READ)));
  }

  private Client withRules(Rule... rules) {
    api.putPolicy("admin", rules);
    return api.withToken(operator.post("auth/token/create", "policies", "admin"));
  }

  private Reply logIn() {
    return api.anonymous("10.0.0.1")
        .post(
            "auth/approle/login",
            "role_id",
            operator.get(WEB + "/role-id").text("data.role_id"),
            "secret_id",
            operator.post(WEB + "/secret-id").text("data.secret_id"));
  }

  @Test
  void a_write_changes_only_the_fields_that_it_names() {
    operator.post(WEB, "policies", "a, B", "ttl", "1h", "secret_id_num_uses", "3").expect(204);
    String roleId = operator.get(WEB + "/role-id").text("data.role_id");
    operator.post(WEB, "token_period", 60, "period", 5, "token_num_uses", 2).expect(204);

    assertThat(operator.get(WEB).field("data"))
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("token_policies", List.of("a", "b"))
        .containsEntry("token_ttl", 3600L)
        .containsEntry("token_period", 60L)
        .containsEntry("token_num_uses", 2L)
        .containsEntry("secret_id_num_uses", 3L)
        .doesNotContainValue(roleId);
    operator.get(WEB + "/role-id").expect(200, roleId);
  }

  @Test
  void a_deprecated_name_is_read_back_until_the_current_one_is_written() {
    operator.post(WEB, "policies", "a", "ttl", 60, "period", 30, "num_uses", 0).expect(204);
    operator.post(WEB + "/role-id", "role_id", "mine").expect(204);
    operator.post(WEB, "token_period", 40).expect(204);

    assertThat(operator.get(WEB).field("data"))
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("policies", List.of("a"))
        .containsEntry("ttl", 60L)
        .doesNotContainKeys("period", "max_ttl", "num_uses");
  }

  @Test
  void settings_without_an_effect_are_read_back() {
    String role = "auth/k8s/role/web";
    operator.post("sys/auth/k8s", "type", "kubernetes").expect(204);
    operator
        .post(role, "bound_service_account_names", "a", "bound_service_account_namespaces", "b")
        .expect(200);

    operator
        .post(role, "token_type", "service", "alias_name_source", "serviceaccount_name")
        .expect(200);
    operator.post(role, "policies", "a").expect(200);

    assertThat(operator.get(role).field("data"))
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("token_type", "service")
        .containsEntry("alias_name_source", "serviceaccount_name");
  }

  @Test
  void roles_are_listed_and_deleted_within_their_mount() {
    operator.post("sys/auth/team/ci", "type", "approle").expect(204);
    operator.post("auth/team/ci/role/build").expect(204);
    operator.get(ROLES + "?list=true").expect(404, "[]");
    operator.post(WEB).expect(204);
    operator.post(ROLES + "API").expect(204);
    assertThat(operator.send("LIST", ROLES, "").text("data.keys")).isEqualTo("[api, web]");

    operator.send("DELETE", WEB, "").expect(204);
    operator.send("DELETE", WEB, "").expect(204);
    operator.get(WEB).expect(404, "[]");
  }

  @Test
  void creating_and_updating_are_separate_capabilities() {
    withRules(Rule.of(WEB, Capability.UPDATE)).post(WEB).expect(403, "create");
    Client creator = withRules(Rule.of(WEB, Capability.CREATE));

    assertThat(creator.race("POST", WEB, "{}"))
        .map(Reply::status)
        .containsExactlyInAnyOrder(204, 403, 403);
    withRules(Rule.of(WEB, Capability.UPDATE)).post(WEB).expect(204);
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "WEB", "%77eb"})
  void no_spelling_of_a_name_escapes_a_denial(String name) {
    operator.post(WEB).expect(204);
    Client admin =
        withRules(
            Rule.of(ROLES + "*", Capability.READ, Capability.UPDATE),
            Rule.of(WEB + "*", Capability.DENY));

    admin.post(ROLES + name).expect(403);
    admin.get(ROLES + name + "/role-id").expect(403);
    admin.post(ROLES + name + "/secret-id").expect(403);
  }

  @ParameterizedTest
  @ValueSource(strings = {"root", "ROOT", " root ", "a,Root", "root\n"})
  void a_role_cannot_grant_root(String policies) {
    for (String field : List.of("policies", "token_policies")) {
      operator.post(WEB, field, policies).expect(400);
      operator.post(WEB, field, List.of(policies)).expect(400);
    }
  }

  @Test
  void only_an_operator_writes_a_role_with_a_principals_own_policy() {
    Client admin = withRules(Rule.of(WEB, Capability.CREATE, Capability.UPDATE, Capability.SUDO));

    admin.post(WEB, "policies", "Principal:billing").expect(403, "not an operator");
    operator.post(WEB, "policies", "principal:billing").expect(200, "does not exist");
    admin.post(WEB, "role_id", "mine").expect(403, "not an operator");
  }

  @ParameterizedTest
  @CsvSource({
    "bind_secret_id, false",
    "secret_id_bound_cidrs, 10.0.0.0/8",
    "token_bound_cidrs, 10.0.0.0/8",
    "local_secret_ids, true",
    "token_type, batch"
  })
  void an_unsupported_setting_is_refused_by_name(String field, String value) {
    operator.post(WEB, field, value).expect(400, field);
  }

  @ParameterizedTest
  @CsvSource({
    // role TTL, role maximum, mount default, mount maximum, initial TTL, longest renewal
    "0, 0, 0, 0, 768, 768",
    "1h, 3h, 2h, 0, 1, 3",
    "0, 0, 2h, 4h, 2, 4",
    "5h, 6h, 0, 4h, 4, 4",
    "0, 0, 0, 2000h, 768, 2000"
  })
  void a_token_lives_within_the_limits_of_its_role_and_its_mount(
      String ttl, String max, String mountTtl, String mountMax, long hours, long maxHours) {
    operator
        .post("sys/auth/approle/tune", "default_lease_ttl", mountTtl, "max_lease_ttl", mountMax)
        .expect(204);
    operator.post(WEB, "token_ttl", ttl, "token_max_ttl", max).expect(ttl.equals("5h") ? 200 : 204);

    Reply issued = logIn();
    Reply renewed = api.withToken(issued).post(RENEW_SELF, "increment", "9999h");

    assertThat(issued.field("auth.lease_duration")).isEqualTo(hours * 3600);
    assertThat(Long.parseLong(renewed.text("auth.lease_duration")))
        .isBetween(maxHours * 3600 - 5, maxHours * 3600);
  }

  @Test
  void a_token_gets_the_settings_of_its_role() {
    operator
        .post(
            WEB,
            "token_policies",
            "a",
            "token_no_default_policy",
            true,
            "token_period",
            "1h",
            "token_explicit_max_ttl",
            "2h",
            "token_num_uses",
            4)
        .expect(204);

    assertThat(
            operator
                .post("auth/token/lookup", "token", logIn().text("auth.client_token"))
                .field("data"))
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("policies", List.of("a"))
        .containsEntry("period", 3600L)
        .containsEntry("explicit_max_ttl", 7200L)
        .containsEntry("num_uses", 4L)
        .containsEntry("orphan", true)
        .containsEntry("meta", Map.of("role_name", "web"));
  }

  @Test
  void a_token_outlives_its_role_but_cannot_be_renewed() {
    operator.post(WEB, "token_period", "1h").expect(204);
    Client client = api.withToken(logIn());
    client.post(RENEW_SELF).expect(200);

    operator.send("DELETE", WEB, "").expect(204);

    client.post(RENEW_SELF).expect(400, "has been deleted");
    client.get("auth/token/lookup-self").expect(200);
    api.advance(Duration.ofHours(1));
    client.get("auth/token/lookup-self").expect(403);
  }

  @ParameterizedTest
  @CsvSource({
    // the period at login, the setting that changes, its value, the status of the next renewal
    "1h, token_policies, b, 400",
    "1h, token_no_default_policy, true, 400",
    "1h, token_period, 10m, 400",
    "1h, token_period, 0, 400",
    "1h, token_explicit_max_ttl, 1h, 400",
    "1h, token_num_uses, 5, 400",
    "0, token_ttl, 10m, 400",
    "0, token_max_ttl, 1h, 400",
    "1h, token_policies, 'a,default', 200",
    "1h, token_period, 70m, 200",
    "0, token_max_ttl, 9h, 200",
    "0, secret_id_ttl, 1m, 200"
  })
  void a_renewal_gives_no_more_than_the_role_now_allows(
      String period, String setting, String value, int status) {
    operator
        .post(WEB, "token_policies", "a", "token_ttl", "1h", "token_max_ttl", "80m")
        .expect(204);
    operator.post(WEB, "token_period", period).expect(204);
    Client client = api.withToken(logIn());
    api.advance(Duration.ofMinutes(30));

    operator.post(WEB, setting, value).expect(204);

    client.post(RENEW_SELF).expect(status);
    client.get("auth/token/lookup-self").expect(200);
    api.advance(Duration.ofMinutes(31));
    client.get("auth/token/lookup-self").expect(status == 200 ? 200 : 403);
  }

  @Test
  void as_in_vault_an_orphan_is_renewed_after_the_role_of_its_creator_is_narrowed() {
    api.putPolicy("issuer", Rule.of("auth/token/create-orphan", Capability.UPDATE));
    operator.post(WEB, "token_policies", "a,issuer").expect(204);
    Client creator = api.withToken(logIn());
    Client orphan = api.withToken(creator.post("auth/token/create-orphan", "ttl", "1h"));

    operator.post(WEB, "token_policies", "b").expect(204);

    creator.post(RENEW_SELF).expect(400, "Log in again");
    orphan.post(RENEW_SELF).expect(200, "issuer");
  }

  @Test
  void as_in_vault_an_accessor_in_place_of_a_token_revokes_nothing() {
    operator.post(WEB).expect(204);
    Reply login = logIn();

    operator.post("auth/token/revoke", "token", login.text("auth.accessor")).expect(204);

    api.withToken(login).get("auth/token/lookup-self").expect(200);
  }

  @Test
  void a_renewal_is_refused_if_the_role_is_narrowed_by_an_additional_policy() {
    api.putPolicy("wide", Rule.of("sys/*", Capability.READ));
    api.putPolicy("except", Rule.of("sys/mounts", Capability.DENY));
    operator.post(WEB, "token_policies", "wide", "token_period", "1h").expect(204);
    Client client = api.withToken(logIn());

    operator.post(WEB, "token_policies", "wide,except").expect(204);

    api.withToken(logIn()).get("sys/mounts").expect(403);
    client.get("sys/mounts").expect(200);
    client.post(RENEW_SELF).expect(400, "Log in again");
  }

  @Test
  void a_renewal_is_refused_if_the_role_is_narrowed_while_it_is_in_flight() {
    operator.post(WEB, "token_policies", "a", "token_period", "1h").expect(204);
    Client client = api.withToken(logIn());

    api.beforeNextProposal(() -> operator.post(WEB, "token_policies", "b").expect(204));

    client.post(RENEW_SELF).expect(400, "Log in again");
  }

  @Test
  void a_role_is_a_principal_that_can_be_explained_and_suspended() {
    api.putPolicy("reader", Rule.of("secret/data/web/*", Capability.READ));
    operator.post(WEB, "policies", "reader").expect(204);

    operator
        .get("access/auth/approle/web?path=secret/data/web/db")
        .expect(200, "reader", "secret/data/web/*");
    operator.get("access/auth/approle/other?path=x").expect(404);

    operator
        .send("DELETE", "access/auth/approle/Web", "")
        .expect(404, "Did you mean the role auth/approle/web?");
    operator
        .post("sys/policy/principal:auth/approle/web", "policy", Policy.DENY_ALL.toString())
        .expect(204);
    logIn().expect(403, "pawl deny");
  }

  @Test
  void a_role_can_be_denied_before_its_first_login() {
    operator.post("sys/auth/jobs", "type", "approle").expect(204);
    operator.send("DELETE", "access/auth/jobs/nightly", "").expect(404);

    operator.post("auth/jobs/role/nightly").expect(204);

    operator.send("DELETE", "access/auth/jobs/nightly", "").expect(200);
  }
}
