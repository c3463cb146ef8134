// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A name means one thing that exists, or the request is refused. */
final class NamesTest {
  private final Company company = new Company();
  private final Client operator = company.operator;

  private Reply createToken(String name) {
    return operator.post("tokens", "name", name, "operator", false);
  }

  @Test
  void an_unknown_name_is_refused_everywhere_with_its_near_matches() {
    company.signIn("1", "frank");

    for (String name : List.of("frnak", "sso-Frank", "fra")) {
      Stream.of(
              company.allow(name, "read", ""),
              company.disallow(name, ""),
              company.deny(name),
              company.readmit(name),
              operator.get("access/" + name),
              operator.get("access/" + name + "?path=a"))
          .forEach(
              reply -> reply.expect(404, "Did you mean the person sso-frank (auth/sso/sub:1)?"));
    }
    company.deny("frnak?force=true").expect(400, "app:NAME");
    company.deny("principal:frank").expect(400, "app:NAME");
  }

  @Test
  void a_qualified_name_does_not_force_a_mistake_through() {
    company.signIn("1", "frank");
    operator.post("sys/auth/approle", "type", "approle").expect(204);
    operator.post("auth/approle/role/web").expect(204);

    company.allow("app:sso-frank", "read", "").expect(409, "auth/sso/sub:1");
    company.allow("auth/sso/sub:frank", "read", "").expect(409, "auth/sso/sub:1");
    company.allow("app:approle/web", "read", "").expect(409, "role auth/approle/web");
    company.denyNew("auth/soo/sub:1").expect(404, "auth/sso/sub:1");
    company.denyNew("auth/approle/sub:1").expect(404, "signs people in");
    company.denyNew("auth/approle/webs").expect(404, "role auth/approle/web");
  }

  @Test
  void the_denial_of_an_unknown_principal_changes_nothing_however_often_it_is_repeated() {
    company.signIn("1001", "ida");
    createToken("billing1").expect(200);
    String before = operator.get("access").body();

    for (String name :
        List.of(
            "app:billing2",
            "app:biling1",
            "app:Billing1",
            "app:ida",
            "auth/sso/sub:1002",
            "auth/sso/sub:1001%20",
            "auth/sso/sub:ida",
            "auth/sso/sub:ida@example.com")) {
      company.deny(name).expect(404, "PRINCIPAL_UNKNOWN", "--new");
      company.deny(name).expect(404, "PRINCIPAL_UNKNOWN");
      company.deny(name + "?new=false").expect(404, "PRINCIPAL_UNKNOWN");
    }

    assertThat(operator.get("access").body()).isEqualTo(before);
  }

  @Test
  void a_new_principal_is_denied_on_request_even_if_it_resembles_another() {
    createToken("billing").expect(200);

    for (String name : List.of("auth/sso/sub:2", "app:Billing")) {
      company.denyNew(name).expect(200, "is a new");
      company.denyNew(name).expect(200, "is a new");
    }

    company.login("2", "eric").expect(403);
    company.api.withCertificate("Billing").get("auth/token/lookup-self").expect(403, "pawl deny");
  }

  @Test
  void a_new_principal_needs_a_complete_qualified_name() {
    Client dana = company.signIn("1", "dana");

    company.denyNew("dana").expect(400, "app:dana");
    company.denyNew("app:").expect(400);
    assertThat(company.denyNew("auth/sso/sub:").status()).isIn(400, 404);

    Company.assertReads(dana, 200);
  }

  @Test
  void a_list_of_names_is_not_taken_for_a_new_principal() {
    company.signIn("1", "frank");
    createToken("web").expect(200);

    for (String list :
        List.of(
            "app:web,bob",
            "app:web,",
            "app:a,app:b",
            "app:a%0Aapp:b",
            "auth/sso/sub:2,3",
            "auth/sso/sub:1,2",
            "auth/sso/sub:2,auth/sso/sub:3")) {
      company.denyNew(list).expect(404, "looks like a list");
      company.allow(list, "read", "").expect(404, "looks like a list");
    }

    company.signIn("cn=eric", "eric");
    company.denyNew("auth/sso/sub:cn=eric,dc=example").expect(200, "new person");
    company.denyNew("app:Doe,%20Jane").expect(200, "new application");
    company.signIn("1,app:", "dana");
    company.deny("auth/sso/sub:1,app:").expect(200, "sso-dana");
  }

  @Test
  void a_command_for_a_role_or_a_group_works_or_says_which_does() {
    Client dana = company.signIn("1", "dana");
    String group =
        operator.post("identity/group", "name", "team", "type", "external").text("data.id");
    company.alias(operator, "developers", group).expect(200);

    for (String role : List.of("sso/people", "auth/sso/people")) {
      company.allow(role, "read", "").expect(400, "`pawl role put sso/people");
    }
    for (String name : List.of("team", "developers", "group:team")) {
      company.allow(name, "read", "").expect(400, "`pawl group put team");
      company.deny(name).expect(400, "`pawl group delete team`");
    }
    operator.get("access/staff?path=secret/data/db").expect(200, "\"kind\":\"group\"", "update");

    company.deny("sso/people").expect(200, "\"kind\":\"role\"", "\"tokens\":1");
    Company.assertReads(dana, 403);
    company.readmit("auth/sso/sub:1").expect(404, "is not denied");
  }

  @Test
  void a_new_application_is_reported_and_must_not_resemble_anything() {
    company.signIn("1", "frank");
    createToken("billing1").expect(200, "billing1 is a new application");
    assertThat(createToken("billing1").expect(200).body()).doesNotContain("new application");
    createToken("billing2").expect(200);

    for (String name : List.of("biling1", "frank", "staff", "sso-newcomer")) {
      createToken(name).expect(409, "name it app:" + name);
      createToken("app:" + name).expect(200, "new application");
    }
    for (String name : List.of("Billing1", "app:Billing1", "sso_frank", "sso/people")) {
      createToken(name).expect(409, "would be mistaken");
    }
  }

  @Test
  void a_display_name_never_receives_a_grant() {
    company.enable("sso-corp");
    Client guest = company.signIn("1", "corp-dana");

    company.allow("sso-corp-dana", "write", "").expect(409, "display name", "auth/sso/sub:1");

    guest.send("PUT", "values/a", "x").expect(403);
  }

  @Test
  void no_name_in_a_response_can_control_a_terminal() {
    Client alice =
        company.api.withToken(
            operator.post("tokens", "name", "alice", "operator", true).text("token"));
    alice.post("tokens", "name", "evil\u001b[2J", "operator", false).expect(200);

    company.deny("alice").expect(200, "evil?[2J");
    company.deny("evil").expect(404, "evil?[2J");
  }

  @Test
  void a_display_name_readmits_nobody() {
    company.signIn("impostor", "erin");
    company.deny("auth/sso/sub:impostor").expect(200);

    company.readmit("sso-erin").expect(409, "display name", "auth/sso/sub:impostor");

    company.login("impostor", "erin").expect(403);
  }

  @Test
  void a_display_name_cannot_block_the_denial_of_a_subject() {
    company.signIn("1", "frank");

    company.denyNew("auth/sso/sub:frank").expect(200, "Did you mean the person sso-frank");

    company.login("frank", "other").expect(403);
  }

  @Test
  void a_denial_reports_the_same_subject_at_another_method_even_when_signed_out() {
    company.enable("ops");
    company.signIn("1", "dana");
    Client elsewhere = company.api.withToken(company.login("ops", "people", "1", "dana"));
    elsewhere.post("auth/token/revoke-self").expect(204);

    company.deny("sso-dana").expect(200, "logins of the person ops-dana (auth/ops/sub:1)");

    assertThat(company.deny("ops-dana").expect(200).body()).doesNotContain("logins of");
  }

  @Test
  void a_denial_reports_the_admitted_principals_with_the_same_short_name() {
    company.enable("corp");
    company.signIn("1", "dana");
    company.login("corp", "people", "2", "Dana").expect(200);
    company.allow("app:dana", "read", "").expect(200);
    company.allow("app:dana2", "read", "").expect(200);

    assertThat(company.deny("sso-dana").text("uncovered"))
        .contains("app:dana", "auth/corp/sub:2")
        .doesNotContain("dana2");
    assertThat(company.deny("app:dana").text("uncovered"))
        .contains("auth/corp/sub:2")
        .doesNotContain("auth/sso/sub:1");
    assertThat(company.deny("corp-Dana").expect(200).field("uncovered")).isNull();
  }

  @Test
  void a_denial_reports_an_operator_certificate_with_the_same_short_name() {
    company.signIn("1", "ops");

    company.deny("sso-ops").expect(200, "certificates and tokens of the application app:ops");
  }

  @Test
  void a_denial_by_name_reports_the_tokens_of_that_name_s_former_owner() {
    company.signIn("1", "lee");
    company.signIn("1", "renamed");
    company.signIn("2", "lee");

    company.deny("sso-lee").expect(200, "of sso-lee (auth/sso/sub:1)");
  }

  @Test
  void an_application_that_is_named_like_a_person_does_not_absorb_their_denial() {
    company.api.putPolicy("principal:sso-dana", Rule.of("a", Capability.READ));

    company.deny("sso-dana").expect(409, "app:sso-dana", "auth/METHOD/sub:SUBJECT");
  }
}
