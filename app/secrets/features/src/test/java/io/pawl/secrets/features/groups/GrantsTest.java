// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.api.Level;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.service.access.Grant;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Adding a grant never takes access away, and removing one never adds any. */
final class GrantsTest {
  private final Company company = new Company();
  private final InMemoryApi api = company.api;
  private final Client operator = company.operator;
  private final Client web = api.withCertificate("web");

  @Test
  void a_read_grant_cannot_be_nested_in_a_write_grant_in_either_order() {
    company.allow("app:web", "write", "app/").expect(200, "new application");
    company
        .allow("web", "read", "app/prod/")
        .expect(409, "would take access away", "secret/data/app/*");
    company.allow("web", "read", "app/").expect(200, "may still write");

    company.allow("web", "read", "team/prod/").expect(200);
    company
        .allow("web", "write", "team/")
        .expect(409, "`pawl allow app:web write secret/team/prod/`");
    web.post("secret/destroy/team/prod/db", "versions", List.of(1)).expect(403);

    company.allow("app:web", "write", "team/prod/").expect(200);
    company.allow("web", "write", "team/").expect(200);
    company.allow("web", "read", "+/").expect(400, "wildcard");
  }

  @Test
  void a_nested_grant_from_an_earlier_release_is_only_removed_after_the_wider_one() {
    api.putPolicy(
        "principal:web",
        Stream.of(
                Grant.of(Level.WRITE, KvMounts.DEFAULT, "app/"),
                Grant.of(Level.READ, KvMounts.DEFAULT, "app/prod/"))
            .flatMap(grant -> grant.rules().stream())
            .toArray(Rule[]::new));

    company.disallow("web", "app/prod/").expect(409, "more access");
    web.send("PUT", "values/app/prod/db", "x").expect(403);

    company.disallow("web", "app/").expect(200, "still has access", "secret/data/app/prod/*");
    company.disallow("web", "app/prod/").expect(200);
    company.disallow("web", "app/prod/").expect(404, "no grant");
  }

  @Test
  void a_grant_accounts_for_the_groups_of_a_person_who_is_signed_out() {
    api.putPolicy(
        "staff",
        Rule.of("secret/data/+/logs/*", Capability.UPDATE),
        Rule.of("secret/data/app/root", Capability.DENY),
        Rule.of("secret/data/hr/*", Capability.DENY));
    company.signIn("1", "dana").post("auth/token/revoke-self").expect(204);

    company.allow("auth/sso/sub:1", "read", "app/").expect(409, "secret/data/+/logs/* in staff");
    company.allow("auth/sso/sub:1", "write", "hr/").expect(409, "denies it");
    company
        .allow("auth/sso/sub:1", "write", "app/")
        .expect(200, "does not apply", "secret/data/app/root");
  }

  @Test
  void a_person_does_not_count_as_denied_because_one_of_their_roles_is() {
    operator
        .post(
            "auth/sso/role/other",
            "user_claim",
            "name",
            "bound_audiences",
            "pawl",
            "groups_claim",
            "groups")
        .expect(204);
    Client dana = api.withToken(company.login("sso", "other", "1", "dana"));
    company.signIn("1", "dana");
    company.deny("auth/sso/people").expect(200);

    assertThat(operator.get("access/dana").body()).doesNotContain("auth/sso/people");
    company.allow("auth/sso/sub:1", "read", "db").expect(200);

    Company.assertReads(dana, 200);
    operator
        .get("access/dana?path=secret/data/db")
        .expect(200, "assumes the role auth/sso/people", "The answer differs");
  }

  @Test
  void a_grant_warns_of_each_deny_rule_that_it_outranks() {
    api.putPolicy(
        "staff",
        Rule.of("secret/data/+/private/*", Capability.DENY),
        Rule.of("secret/data/hr/*", Capability.DENY));
    operator.send("PUT", "values/team/private/key", "s3cret").expect(204);
    Client dana = company.signIn("1", "dana");
    String name = "auth/sso/sub:1";
    String warning = "overrides the rule for secret/data/+/private/* in staff";

    company
        .allow(name, "read", "team/")
        .expect(200, warning, "`pawl disallow auth/sso/sub:1 secret/team/`");
    company.allow(name, "read", "team/").expect(200, warning);
    dana.get("values/team/private/key").expect(200);
    company.disallow(name, "team/").expect(200);
    dana.get("values/team/private/key").expect(403);

    company.allow(name, "read", "hr/pay/").expect(200, "overrides the rule for secret/data/hr/*");
    assertThat(company.allow(name, "read", "team/public/").expect(200).field("warnings")).isNull();
  }

  @Test
  void advice_quotes_names_and_paths_for_the_shell() {
    api.putPolicy("staff", Rule.of("secret/data/+/private/*", Capability.DENY));
    var unused = company.signIn("auth0|1", "dana");

    company
        .allow("auth/sso/sub:auth0%7C1", "read", "$team/")
        .expect(200, "`pawl disallow 'auth/sso/sub:auth0|1' 'secret/$team/'`");
  }

  @Test
  void a_denial_keeps_the_grants_but_not_one_that_is_removed_concurrently() {
    company.allow("app:web", "write", "a/").expect(200);
    company.allow("web", "write", "b/").expect(200);
    api.beforeNextProposal(() -> company.disallow("web", "b/").expect(200));

    company.deny("web").expect(200);
    web.send("PUT", "values/a/x", "x").expect(403);
    company.allow("web", "read", "c/").expect(409, "`pawl readmit app:web`");
    company.readmit("web").expect(200);

    web.send("PUT", "values/a/x", "x").expect(204);
    web.send("PUT", "values/b/x", "x").expect(403);
    company.readmit("web").expect(404, "not denied");
  }

  @Test
  void neither_editing_nor_filling_its_own_policy_prevents_a_denial() {
    AtomicInteger edits = new AtomicInteger();
    api.against(
            () -> company.allow("app:web", "read", edits.incrementAndGet() + "/"),
            () -> company.denyNew("app:web"))
        .expect(200);
    web.get("auth/token/lookup-self").expect(403);

    api.putPolicy(
        "principal:full",
        IntStream.range(0, Policy.MAX_RULES)
            .mapToObj(i -> Rule.of("a" + i, Capability.READ))
            .toArray(Rule[]::new));
    company.deny("full").expect(200, "its rules were removed");
  }

  @Test
  void a_retry_gets_the_result_of_the_attempt_that_took_effect() {
    company.allow("app:web", "read", "a/").expect(200);
    Client retrying =
        operator.withHeader(
            "Idempotency-Key", operator.get("revision").text("revision") + "-" + "a".repeat(32));

    Reply first = retrying.send("DELETE", "access/web?prefix=a/", "").expect(200);

    assertThat(retrying.send("DELETE", "access/web?prefix=a/", "")).isEqualTo(first);
  }

  @Test
  void a_grant_for_kv_version_1_never_applies_to_version_2() {
    operator.post("sys/mounts/kv", "type", "kv").expect(204);
    company.allow("app:web?mount=kv", "read", "data/").expect(200);

    upgrade().expect(400, "web has a grant on kv/data/");
    operator.send("DELETE", "sys/mounts/kv", "").expect(204);
    operator.post("sys/mounts/kv", "type", "kv-v2").expect(400, "web has a grant on kv/data/");

    operator.post("sys/mounts/kv", "type", "kv").expect(204);
    company.disallow("web", "data/&mount=kv").expect(200);
    assertThat(upgrade().status()).isIn(200, 204);
    web.get("kv/data/db").expect(403);
  }

  private Reply upgrade() {
    return operator.post("sys/mounts/kv/tune", "options", Map.of("version", 2));
  }

  @Test
  void a_grant_that_an_earlier_release_left_on_an_upgraded_mount_can_be_removed() {
    api.putPolicy("principal:web", Rule.of("secret/data/*", Capability.READ, Capability.LIST));
    operator.get("access/web").expect(200, "\"other_rules\":[{\"path\":\"secret/data/*\"");

    company.disallow("web", "data/").expect(200);

    Company.assertReads(web, 403);
  }

  @Test
  void the_grants_of_a_denied_principal_do_not_work_through_a_role() {
    company.allow("app:billing", "read", "db").expect(200);
    company.operator.post(Company.ROLE, "token_policies", "principal:billing").expect(204);
    Client borrower = company.api.withToken(company.login("sso", "people", "1", "dana"));
    Company.assertReads(borrower, 200);

    company.deny("billing").expect(200);

    Company.assertReads(borrower, 403);
  }

  @Test
  void editing_its_policy_does_not_readmit_a_principal() {
    company.denyNew("app:nightly").expect(200);
    String path = "sys/policy/principal:nightly";
    String advice = "`pawl readmit app:nightly`";

    company
        .operator
        .post(path, "policy", Rule.of("a", Capability.READ).toString())
        .expect(400, advice);
    company.operator.send("DELETE", path, "").expect(400, advice);
  }
}
