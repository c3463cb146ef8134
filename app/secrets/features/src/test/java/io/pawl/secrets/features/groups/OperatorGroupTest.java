// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import static io.pawl.secrets.features.groups.Company.ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group with the root policy makes its people operators, and nobody else can take it over. */
final class OperatorGroupTest {
  private static final String ADMINS = "identity/group/name/admins";

  private final Company company = new Company();
  private final InMemoryApi api = company.api;
  private final Client operator = company.operator;
  private final String alias = company.group("admins", "default");
  private final String otherAlias = company.group("guests", "default");

  /** Has every permission that a policy can grant. */
  private final Client mallory = api.withCertificate("mallory");

  OperatorGroupTest() {
    api.putPolicy(
        "principal:mallory",
        new Rule(Rule.of("*").pattern(), EnumSet.complementOf(EnumSet.of(Capability.DENY))));
  }

  /** Moves the alias aside meanwhile, so that it keeps its path. */
  private void promote() {
    String aside =
        operator.post("identity/group", "name", "aside", "type", "external").text("data.id");
    operator.post(alias, "canonical_id", aside).expect(200);
    operator.post(ADMINS, "policies", "root").expect(204);
    operator.post(alias, "canonical_id", adminsId()).expect(200);
  }

  private Client admin() {
    return api.withToken(company.login("sso", "people", "1", "alice", "admins"));
  }

  private String adminsId() {
    return operator.get(ADMINS).text("data.id");
  }

  private static void assertOperates(Client client, int status) {
    client.race("GET", "access", "").forEach(reply -> reply.expect(status));
  }

  @Test
  void its_people_are_operators_until_the_group_changes() {
    promote();
    Client alice = admin();
    Client child = api.withToken(alice.post("auth/token/create-orphan"));

    Stream.of(alice, child).forEach(client -> assertOperates(client, 200));
    assertThat(alice.account().principal().kind()).isEqualTo(Principal.Kind.OPERATOR);
    assertOperates(company.signIn("2", "dana"), 403);
    assertOperates(api.withToken(alice.post("auth/token/create", "policies", "staff")), 403);
    alice.post("auth/token/create", "policies", "root").expect(400, "root tokens");
    alice.send("DELETE", "access/alice", "").expect(400, "lock itself out");
    alice.send("DELETE", "access/auth/sso/people", "").expect(400, "lock itself out");

    api.against(
            () -> operator.post(ADMINS, "policies", "default"),
            () -> alice.post("tokens", "name", "backdoor", "operator", true))
        .expect(403);
    Stream.of(alice, child).forEach(client -> assertOperates(client, 403));
  }

  @Test
  void a_denial_overrides_the_group() {
    promote();
    Client alice = admin();

    company.deny("alice").expect(200);

    assertOperates(alice, 403);
  }

  /** Whoever could change the login method until then could have forged that login. */
  @Test
  void a_login_from_before_the_promotion_does_not_become_an_operator() {
    Client early = admin();

    promote();

    assertOperates(early, 403);
    assertThat(early.get("auth/token/lookup-self").body()).doesNotContain("root");
  }

  /** Vault and OpenBao let a differently spelled name through (CVE-2025-5999, CVE-2025-54996). */
  @Test
  void only_an_operator_gives_a_group_root() {
    for (String spelling : List.of("root", "ROOT", " root\t")) {
      mallory.post(ADMINS, "policies", List.of(spelling)).expect(403);
      mallory
          .post("identity/group", "name", "new", "type", "external", "policies", List.of(spelling))
          .expect(403);
    }
  }

  @Test
  void a_group_whose_alias_someone_else_may_have_set_cannot_gain_root() {
    operator.post(ADMINS, "policies", "root").expect(400, "without an alias");

    operator.send("DELETE", alias, "").expect(204);
    String id = adminsId();
    api.beforeNextProposal(() -> company.alias(mallory, "interns", id).expect(200));
    operator.post(ADMINS, "policies", "root").expect(400, "without an alias");
  }

  @Test
  void a_group_with_the_name_of_a_deleted_one_is_an_ordinary_group() {
    promote();
    Client alice = admin();
    operator.send("DELETE", ADMINS, "").expect(204);

    String id = mallory.post(ADMINS, "type", "external").expect(200).text("data.id");
    company.alias(mallory, "admins", id).expect(200);

    Stream.of(alice, admin()).forEach(client -> assertOperates(client, 403));
    mallory.post(ROLE, "groups_claim", "name").expect(403);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_method_that_someone_else_has_written_cannot_admit_operators(boolean writesRole) {
    String id =
        operator
            .post("identity/group/name/root", "type", "external", "policies", "root")
            .text("data.id");
    api.beforeNextProposal(
        writesRole
            ? () -> mallory.post(ROLE, "groups_claim", "name").expect(204)
            : () ->
                mallory
                    .post("auth/sso/config", "jwt_validation_pubkeys", Company.ISSUER.pem())
                    .expect(204));

    company.alias(operator, "operators", id).expect(400, "another login method");
    operator.post(alias, "canonical_id", id).expect(400, "another login method");

    assertSweptWithMethod(company, "!login-delegated|");
    company.enable("sso");
    company.alias(operator, "operators", id).expect(200);
  }

  private static void assertSweptWithMethod(Company owner, String table) {
    owner.operator.send("DELETE", "sys/auth/sso", "").expect(204);
    owner.api.runJobs();
    assertThat(owner.api.states().get(0).all(Bytes.utf8(table), (key, row) -> key)).isEmpty();
  }

  static Stream<Named<Function<OperatorGroupTest, Reply>>> takeovers() {
    return Stream.of(
        takeover("change the group", t -> t.mallory.post(ADMINS, "policies", "staff")),
        takeover("delete the group", t -> t.mallory.send("DELETE", ADMINS, "")),
        takeover("rename the alias", t -> t.mallory.post(t.alias, "name", "interns")),
        takeover("replace the alias", t -> t.company.alias(t.mallory, "interns", t.adminsId())),
        takeover("delete the alias", t -> t.mallory.send("DELETE", t.alias, "")),
        takeover(
            "move another alias to the group",
            t -> t.mallory.post(t.otherAlias, "canonical_id", t.adminsId())),
        takeover(
            "move the alias away",
            t ->
                t.mallory.post(
                    t.alias,
                    "canonical_id",
                    t.operator.get("identity/group/name/staff").text("data.id"))),
        takeover(
            "configure the method",
            t -> t.mallory.post("auth/sso/config", "jwt_validation_pubkeys", Company.ISSUER.pem())),
        takeover("change a role", t -> t.mallory.post(ROLE, "groups_claim", "name")),
        takeover(
            "add a role",
            t -> t.mallory.post(ROLE + "2", "user_claim", "sub", "bound_subject", "mallory")),
        takeover("delete a role", t -> t.mallory.send("DELETE", ROLE, "")),
        takeover("tune", t -> t.mallory.post("sys/auth/sso/tune", "max_lease_ttl", "900h")),
        takeover(
            "tune without sudo",
            t -> t.mallory.post("sys/mounts/auth/sso/tune", "max_lease_ttl", "900h")),
        takeover("remove the method", t -> t.mallory.send("DELETE", "sys/auth/sso", "")));
  }

  private static Named<Function<OperatorGroupTest, Reply>> takeover(
      String name, Function<OperatorGroupTest, Reply> request) {
    return Named.of(name, request);
  }

  @ParameterizedTest
  @MethodSource("takeovers")
  void a_change_needs_an_operator_even_if_the_promotion_overtakes_it(
      Function<OperatorGroupTest, Reply> change) {
    assertThat(change.apply(new OperatorGroupTest()).status()).isIn(200, 204);

    OperatorGroupTest promoted = new OperatorGroupTest();
    promoted.promote();
    change.apply(promoted).expect(403, "not an operator");

    api.beforeNextProposal(this::promote);
    change.apply(this).expect(403, "not an operator");
  }
}
