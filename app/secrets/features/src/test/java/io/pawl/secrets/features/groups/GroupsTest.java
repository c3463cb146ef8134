// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import static io.pawl.secrets.features.TestFeatures.GROUPS;
import static io.pawl.secrets.features.TestFeatures.JWT;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.features.SynchronousProviders;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.state.policy.Memberships;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupsTest {
  private static final TestIssuer ISSUER = TestIssuer.ec("1");
  private static final String GROUP = "identity/group/name/billing";
  private static final String VALUE = "values/billing/db";

  private final SynchronousProviders providers = new SynchronousProviders();
  private final List<Feature> features = List.of(providers.asFeature(), KV, GROUPS, LOGIN, JWT);
  private final InMemoryApi api = new InMemoryApi(features);
  private final Client operator = api.operator;
  private String alias;

  @BeforeEach
  void onboard() {
    enable("sso");
    policy("billing", "secret/data/billing/*", "\"create\", \"update\"");
    policy("tokens", "auth/token/create*", "\"update\"");
    alias =
        "identity/group-alias/id/"
            + alias("/Billing", group("billing", "billing,tokens")).expect(200).text("data.id");
  }

  private void enable(String path) {
    operator.post("sys/auth/" + path, "type", "jwt").expect(204);
    operator.post("auth/" + path + "/config", "jwt_validation_pubkeys", ISSUER.pem()).expect(204);
    operator
        .post(
            "auth/" + path + "/role/people",
            "user_claim",
            "sub",
            "bound_subject",
            "dana",
            "groups_claim",
            "groups")
        .expect(204);
  }

  private void policy(String name, String path, String capabilities) {
    String rule = "path \"%s\" { capabilities = [%s] }".formatted(path, capabilities);
    operator.post("sys/policies/acl/" + name, "policy", rule).expect(204);
  }

  private String group(String name, String policies) {
    return operator
        .post("identity/group", "name", name, "type", "external", "policies", policies)
        .expect(200)
        .text("data.id");
  }

  private Reply alias(String name, String groupId) {
    String accessor = operator.get("sys/auth/sso").text("data.accessor");
    return operator.post(
        "identity/group-alias", "name", name, "mount_accessor", accessor, "canonical_id", groupId);
  }

  private Reply login(String path, Object groups) {
    String jwt = ISSUER.sign(Map.of("sub", "dana", "exp", 1L << 40, "groups", groups));
    return api.anonymous("10.0.0.9").post("auth/" + path + "/login", "role", "people", "jwt", jwt);
  }

  private Client memberOf(String... groups) {
    return api.withToken(login("sso", List.of(groups)));
  }

  private static void assertWrites(Client client, int status) {
    client.race("PUT", VALUE, "x").forEach(reply -> reply.expect(status));
  }

  @Test
  void a_lookup_finds_a_group_by_any_one_identifier() {
    String lookup = "identity/lookup/group";
    Reply group = operator.get("identity/group/name/billing");
    String accessor = group.text("data.alias.mount_accessor");

    assertThat(
            List.of(
                operator.post(lookup, "name", "billing"),
                operator.post(lookup, "id", group.text("data.id")),
                operator.post(lookup, "alias_id", group.text("data.alias.id")),
                operator.post(lookup, "alias_name", "/Billing", "alias_mount_accessor", accessor)))
        .allSatisfy(found -> assertThat(found.field("data")).isEqualTo(group.field("data")));
    operator.post(lookup, "name", "other").expect(204);
    operator.post(lookup, "alias_name", "/Billing", "alias_mount_accessor", "other").expect(204);
    operator.post(lookup, "name", "billing", "id", "other").expect(400, "exactly one");
    memberOf("/Billing").post(lookup, "name", "billing").expect(403);
  }

  @Test
  void a_member_has_the_policies_of_its_group_and_explain_names_it() {
    Reply issued = login("sso", List.of("unknown", "/Billing"));

    assertWrites(api.withToken(issued), 204);
    assertThat(issued.field("auth.token_policies")).isEqualTo(List.of("default"));
    assertThat(issued.field("auth.identity_policies")).isEqualTo(List.of("billing", "tokens"));
    assertThat(
            operator
                .get("access/" + issued.text("auth.accessor") + "?path=secret/data/billing/db")
                .field("groups"))
        .isEqualTo(List.of(Map.of("name", "billing", "policies", List.of("billing", "tokens"))));
  }

  @Test
  void only_the_exact_alias_at_its_own_login_method_selects_a_group() {
    enable("other");
    assertWrites(memberOf("/Billing"), 204);

    assertWrites(memberOf("root", "billing", "/billing", " /Billing"), 403);
    assertWrites(api.withToken(login("other", "/Billing")), 403);
    login("sso", Map.of("too", "many")).expect(400, "groups_claim");
    login("sso", List.of(Map.of("name", "/Billing"))).expect(400, "groups_claim");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "POST | group | {\"policies\": []}",
        "DELETE | group | ''",
        "POST | alias | {\"name\": \"/Sales\"}",
        "DELETE | alias | ''"
      })
  void a_change_applies_at_once_to_existing_tokens_and_to_writes_in_flight(
      String method, String target, String body) {
    Client dana = memberOf("/Billing");
    Client child = api.withToken(dana.post("auth/token/create"));

    Stream.of(dana, child).forEach(client -> assertWrites(client, 204));

    api.against(
            () -> operator.send(method, target.equals("group") ? GROUP : alias, body),
            () -> dana.send("PUT", VALUE, "y"))
        .expect(403);

    Stream.of(dana, child).forEach(client -> assertWrites(client, 403));
  }

  @Test
  void a_child_token_can_neither_keep_a_policy_of_a_group_nor_escape_one() {
    Client dana = memberOf("/Billing");

    dana.post("auth/token/create", "policies", "billing").expect(400, "subset of parent");
    dana.post("auth/token/create", "policies", "default").expect(400, "needs sudo");
    dana.post("auth/token/create-orphan").expect(400, "needs sudo");
  }

  @Test
  void no_group_grants_a_principals_own_policy() {
    operator.post(GROUP, "policies", "principal:app").expect(400, "own policy");
  }

  @Test
  void an_alias_belongs_to_one_group_and_can_move() {
    Client dana = memberOf("/Billing");
    String sales = group("sales", "sales");
    alias("/Billing", sales).expect(400, "Another group");
    operator.post("identity/group/id/" + sales, "name", "billing").expect(400, "Another group");

    operator.post(alias, "canonical_id", sales).expect(200);

    assertThat(dana.get("auth/token/lookup-self").field("data.identity_policies"))
        .isEqualTo(List.of("sales"));
    assertThat(operator.get(GROUP).field("data.alias")).isEqualTo(Map.of());
  }

  @Test
  void disabling_a_login_method_removes_its_aliases_and_keeps_the_groups() {
    operator.send("DELETE", "sys/auth/sso", "").expect(204);
    enable("sso");
    assertWrites(memberOf("/Billing"), 403);

    api.runJobs();

    operator.get(alias).expect(404);
    operator.send("LIST", "identity/group/name", "").expect(200, "billing");
  }

  @Test
  void only_groups_with_an_alias_count_toward_the_limit() {
    List<String> names = IntStream.range(0, 500).mapToObj(i -> "g" + i).toList();
    names
        .subList(0, Memberships.MAX_GROUPS)
        .forEach(name -> alias(name, group(name, "billing")).expect(200));
    assertWrites(api.withToken(login("sso", names)), 204);

    alias("g499", group("last", "")).expect(200);
    login("sso", names).expect(400, "at most 64 groups");
  }

  @Test
  void internal_groups_are_refused() {
    operator.post("identity/group", "name", "new").expect(400, "external");
    operator.post(GROUP, "member_entity_ids", "1").expect(400, "member_entity_ids");
  }
}
