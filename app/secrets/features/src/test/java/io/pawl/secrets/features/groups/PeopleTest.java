// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import static io.pawl.secrets.features.groups.Company.assertReads;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A person is a principal, whatever they are called and whichever token they use. */
final class PeopleTest {
  private static final String DANA = "auth/sso/sub:1";

  private final Company company = new Company();
  private final InMemoryApi api = company.api;
  private final Client operator = company.operator;

  private Reply allow(String name) {
    return company.allow(name, "write", "own/");
  }

  @Test
  void a_denial_covers_a_persons_tokens_and_logins_and_spares_a_colleague() {
    Client dana = company.signIn("1", "dana");
    Client child = api.withToken(dana.post("auth/token/create", "display_name", "innocent"));
    Client orphan = api.withToken(dana.post("auth/token/create-orphan", "policies", "staff"));
    Client colleague = company.signIn("2", "eric");
    operator.post("auth/sso/role/jobs", "user_claim", "sub", "bound_audiences", "pawl").expect(204);

    company.deny("dana").expect(200, DANA, "sso-dana");

    Stream.of(dana, child, orphan).forEach(client -> assertReads(client, 403));
    company.login("1", "renamed").expect(403, "pawl deny");
    company.login("sso", "jobs", "1", "dana").expect(403, "pawl deny");
    assertReads(colleague, 200);
  }

  @Test
  void a_denial_stops_a_write_and_a_login_in_flight() {
    Client dana = company.signIn("1", "dana");

    api.against(() -> company.deny(DANA), () -> dana.send("PUT", "values/db", "x")).expect(403);
    api.against(() -> company.denyNew("auth/sso/sub:2"), () -> company.login("2", "eric"))
        .expect(403);
  }

  @Test
  void denying_a_role_covers_its_people_and_their_orphans() {
    Client dana = company.signIn("1", "dana");
    Client orphan = api.withToken(dana.post("auth/token/create-orphan", "policies", "staff"));

    company.deny("auth/sso/people").expect(200);

    Stream.of(dana, orphan).forEach(client -> assertReads(client, 403));
  }

  @Test
  void each_person_has_a_share_of_their_own_for_all_their_tokens() {
    Client dana = company.signIn("1", "dana");
    Client child = api.withToken(dana.post("auth/token/create"));
    Client namesake = company.signIn("2", "dana");
    Client renamed = company.signIn("1", "daniela");

    assertThat(dana.account())
        .isNotEqualTo(namesake.account())
        .isEqualTo(child.account())
        .isEqualTo(renamed.account());
  }

  @Test
  void the_audit_log_names_a_person_even_if_a_role_refuses_them() {
    assertReads(api.withToken(company.signIn("1", "dana").post("auth/token/create")), 200);
    operator.post(Company.ROLE, "bound_subject", "1").expect(204);
    company.login("2", "mallory").expect(400, "bound_subject");

    assertThat(api.auditLog())
        .map(Object::toString)
        .anyMatch(
            line -> line.contains("ok  sso-dana (" + DANA + ")") && line.contains("value.get"))
        .anyMatch(line -> line.contains("LOGIN_FAILED  sso-mallory (auth/sso/sub:2)"));
  }

  @Test
  void a_name_that_two_principals_have_is_refused() {
    Client dana = company.signIn("1", "dana");
    company.signIn("2", "Dana");
    operator.post("tokens", "name", "app:sso-eric", "operator", false).expect(200);
    company.signIn("3", "eric");

    Stream.of(company.deny("dana"), allow("sso-dana"), operator.get("access/sso-dana?path=a"))
        .forEach(reply -> reply.expect(409, "PRINCIPAL_AMBIGUOUS", DANA, "auth/sso/sub:2"));
    company.deny("sso-eric").expect(409, "app:sso-eric", "auth/sso/sub:3");

    assertReads(dana, 200);
    assertThat(company.deny("app:sso-eric").text("principal")).isEqualTo("sso-eric");
  }

  @Test
  void nobody_obtains_or_deflects_anything_by_choosing_a_name_or_a_subject() {
    company.enable("other");
    allow("app:billing").expect(200);
    allow("auth/other/sub:1").expect(200);
    List<Client> impostors =
        Stream.of("ops", "billing", "ci", "people", "../other/sub:1", "a\nb\u202e", "x".repeat(999))
            .map(name -> company.signIn(name, name))
            .toList();

    impostors.forEach(client -> client.send("PUT", "values/own/a", "x").expect(403));
    company.signIn("1", "dana").send("PUT", "values/own/a", "x").expect(403);
    assertThat(operator.get("tokens").body()).doesNotContain("\\n", "\u202e", "\\u202e");
    allow("ci").expect(409, "display name");
    company.deny("billing").expect(409, "app:billing");
    assertThat(company.deny("app:billing").text("principal")).isEqualTo("billing");
    assertThat(company.deny("auth/sso/people").text("principal")).isEqualTo("auth/sso/people");
  }

  @Test
  void rules_follow_the_subject_and_not_the_name() {
    Client dana = company.signIn("1", "dana");
    allow(DANA).expect(200, "sso-dana");
    Client restricted = api.withToken(dana.post("auth/token/create", "policies", "default"));

    dana.send("PUT", "values/own/a", "x").expect(204);
    company.signIn("1", "daniela").send("PUT", "values/own/a", "x").expect(204);
    company.signIn("2", "dana").send("PUT", "values/own/a", "x").expect(403);
    restricted.send("PUT", "values/own/a", "x").expect(403);
  }

  @Test
  void denying_a_role_lists_what_its_people_created() {
    company.group("operators", "root");
    operator
        .post("auth/sso/role/other", "user_claim", "name", "bound_audiences", "pawl")
        .expect(204);
    Reply created =
        createOperator(
            api.withToken(company.login("sso", "people", "1", "dana", "operators")), "backdoor");
    TokenSpec withoutRole = TokenSpec.of(Identity.named("older", true), 0).createdBy(List.of(DANA));
    Token older = Token.issue(Token.digestOf("older"), withoutRole, Optional.empty(), 0);
    api.commit(List.of(new TokenChange.Create(older)));

    company.deny("sso/people").expect(200, created.text("id"), older.accessor());
    assertThat(company.deny("sso/other").expect(200).body()).doesNotContain(created.text("id"));
  }

  @Test
  void a_token_that_an_operator_of_a_group_creates_for_an_application_is_its_own_principal() {
    company.group("operators", "root");
    Client dana = api.withToken(company.login("sso", "people", "1", "dana", "operators"));
    Reply application = dana.post("auth/token/create-orphan", "policies", "staff");
    Client own = api.withToken(dana.post("auth/token/create-orphan"));

    company.deny("dana").expect(200, application.text("auth.accessor"));

    assertReads(api.withToken(application), 200);
    assertReads(own, 403);
    assertThat(api.auditLog())
        .anyMatch(
            entry ->
                entry.principal().equals("auth/token/" + application.text("auth.accessor"))
                    && entry.displayName().isEmpty());
  }

  @Test
  void a_new_method_at_the_same_path_inherits_denials_but_no_grants() {
    company.signIn("1", "dana");
    company.signIn("2", "eric");
    company.deny("dana").expect(200);
    allow("auth/sso/sub:2").expect(200);
    company.deny("eric").expect(200);
    operator.send("DELETE", "sys/auth/sso", "").expect(204);

    operator.post("sys/auth/sso", "type", "jwt").expect(400, "auth/sso/sub:2");
    operator.send("DELETE", "access/sso-eric?prefix=own/", "").expect(200);
    company.enable("sso");

    company.login("1", "dana").expect(403);
  }

  @Test
  void a_new_method_inherits_no_grants_if_the_removal_overtakes_it() {
    allow(DANA).expect(200);

    api.beforeNextProposal(() -> operator.send("DELETE", "sys/auth/sso", "").expect(204));

    operator.post("sys/auth/sso", "type", "jwt").expect(400, DANA);
  }

  @Test
  void listings_show_the_person_and_the_policies_of_their_groups() {
    company.signIn("1", "dana");

    operator.get("tokens").expect(200, DANA, "sso-dana", "\"group_policies\":[\"staff\"]");
    operator.get("access/dana?path=secret/data/db").expect(200, DANA, "staff");
  }

  @Test
  void a_denial_lists_what_the_principal_issued_under_other_names() {
    Reply alice = operator.post("tokens", "name", "alice", "operator", true);
    Client asAlice = api.withToken(alice.text("token"));
    asAlice.post("sys/auth/approle", "type", "approle").expect(204);
    asAlice.post("auth/approle/role/web").expect(204);
    String named = asAlice.post("tokens", "name", "backdoor", "operator", true).text("id");
    Reply delegated = asAlice.post("auth/token/create-orphan", "policies", "staff");
    String indirect =
        api.withToken(delegated).post("auth/token/create-orphan").text("auth.accessor");
    String secretId =
        asAlice.post("auth/approle/role/web/secret-id").text("data.secret_id_accessor");
    String unrelated =
        operator.post("auth/approle/role/web/secret-id").text("data.secret_id_accessor");

    Reply denied = company.deny("alice");

    denied.expect(200, named, delegated.text("auth.accessor"), indirect, secretId);
    assertThat(denied.body()).doesNotContain(alice.text("id"), unrelated);
  }

  private static Reply createOperator(Client creator, String name) {
    return creator.post("tokens", "name", name, "operator", true);
  }

  @Test
  void a_denial_lists_what_was_created_through_a_credential_that_is_gone() {
    Client alice = api.withToken(createOperator(operator, "alice").text("token"));
    Reply first = createOperator(alice, "first");
    Reply second = createOperator(api.withToken(first.text("token")), "second");
    alice.send("DELETE", "tokens/" + first.text("id"), "").expect(200);

    company.deny("alice").expect(200, second.text("id"));
    company.denyNew("app:first").expect(200, second.text("id"));
  }

  @Test
  void a_denial_lists_the_token_that_a_spent_secret_id_has_obtained() {
    operator.post("sys/auth/approle", "type", "approle").expect(204);
    operator.post("auth/approle/role/web", "secret_id_num_uses", 1).expect(204);
    String roleId = operator.get("auth/approle/role/web/role-id").text("data.role_id");
    String secretId =
        company.signIn("1", "dana").post("auth/approle/role/web/secret-id").text("data.secret_id");
    Reply login =
        api.anonymous("10.0.0.9")
            .post("auth/approle/login", "role_id", roleId, "secret_id", secretId);

    company.deny("dana").expect(200, login.text("auth.accessor"));
  }

  @Test
  void a_long_chain_of_creators_is_refused_instead_of_forgotten() {
    Client last = operator;
    for (int i = 0; i < 16; i++) {
      last = api.withToken(createOperator(last, "op" + i).expect(200).text("token"));
    }

    createOperator(last, "op16").expect(400, "certificate");
    createOperator(last, "op15").expect(200);
  }

  @Test
  void a_denial_lists_the_tokens_of_the_same_subject_at_another_method() {
    company.enable("other");
    company.signIn("1", "dana");
    Reply same = company.login("other", "people", "1", "dana");
    Reply namesake = company.login("other", "people", "2", "dana");

    Reply denied = company.deny("sso-dana").expect(200, same.text("auth.accessor"));

    assertThat(denied.body()).doesNotContain(namesake.text("auth.accessor"));
  }

  @Test
  void tokens_from_before_the_upgrade_keep_working_and_a_denial_lists_them() {
    Company old = new Company();
    String dana = old.issueOldToken("auth/sso/people", "sso-dana", "staff");
    old.issueOldToken("auth/sso/people", "sso-former name", "staff");
    String ci = old.issueOldToken("auth/token/1", "token-ci", "staff");
    old.issueOldToken("alice", "alice", "root");
    old.deny("sso-dana").expect(404);

    old.signIn("1", "dana");

    old.deny("dana").expect(200, Company.accessorOf(dana), "does not record who signed in");
    old.signIn("2", "sso-former name");
    old.deny("sso-former%20name")
        .expect(200, "\"uncovered\"", "of sso-former name (auth/sso/people)");
    old.denyNew("app:ci").expect(200, Company.accessorOf(ci));
    old.deny("alice").expect(200, "does not record who created");
    assertReads(old.api.withToken(dana), 200);
  }
}
