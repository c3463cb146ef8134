// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.http.InMemoryRestore;
import io.pawl.secrets.server.state.token.PersonChange;
import io.pawl.secrets.server.state.token.PersonRecord;
import io.pawl.secrets.server.state.token.PersonTable;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whom the cluster remembers, and for how long. */
final class PersonRecordsTest {

  @Test
  void a_full_method_refuses_only_its_own_newcomers_until_some_people_are_evicted() {
    Company company = new Company();
    company.enable("other");
    company.group("operators", "root");
    signOut(company, company.login("sso", "people", "0", "olga", "operators"));
    Stream.of("idle", "denied", "granted")
        .forEach(name -> signOut(company, company.login(name, name)));
    company.signIn("active", "active");
    company.deny("denied").expect(200);
    company.allow("auth/sso/sub:granted", "read", "a/").expect(200);

    fill(company);
    company.login("new", "newcomer").expect(400, "PEOPLE_FULL");
    company.login("active", "active").expect(200);
    company.login("sso", "people", "1", "oscar", "operators").expect(200);
    company.login("other", "people", "new", "newcomer").expect(200);

    company.api.runJobs();
    company.login("new", "newcomer").expect(200);
    company.operator.get("access/idle").expect(404);
    Stream.of("olga", "denied", "granted", "active")
        .forEach(name -> company.operator.get("access/" + name).expect(200, "last_login"));
    company.login("denied", "denied").expect(403);
  }

  /** Adds 8 MiB of people who have signed in after everybody else. */
  private static void fill(Company company) {
    TokenSpec.Login role = new TokenSpec.Login("auth/sso/", 0, "people");
    var login =
        new PersonRecord.LastLogin(1L << 50, role, Optional.empty(), /* wasOperator= */ false);
    company.api.commit(
        IntStream.range(0, 256)
            .mapToObj(
                i ->
                    new PersonRecord(
                        "auth/sso/sub:x" + i, "x".repeat(32 << 10), Optional.of(login)))
            .<Command>map(person -> new PersonChange.Adopt(List.of(person)))
            .toList());
  }

  @Test
  void the_people_of_a_removed_method_are_not_those_of_its_successor() {
    Company company = new Company();
    signOut(company, company.login("1", "dana"));

    company.operator.send("DELETE", "sys/auth/sso", "").expect(204);
    company.enable("sso");
    company.deny("dana").expect(404);

    company.operator.send("DELETE", "sys/auth/sso", "").expect(204);
    company.api.runJobs();
    assertThat(PersonTable.all(company.api.states().get(0), "")).isEmpty();
  }

  @Test
  void an_operator_who_is_signed_out_is_explained_and_denied_even_after_a_restore() {
    Company company = new Company();
    company.group("operators", "root");
    Bytes backup = InMemoryRestore.backUp(company.api);
    signOut(company, company.login("sso", "people", "1", "dana", "operators"));
    InMemoryRestore.run(company.api, backup, /* keepTokens= */ false);

    company
        .operator
        .get("access/sso-dana?path=secret/data/db")
        .expect(200, "\"root\"", "signed out");
    company.deny("sso-dana").expect(200, "\"kind\":\"person\"", "\"tokens\":0");

    company.login("sso", "people", "1", "dana", "operators").expect(403);
  }

  private static void signOut(Company company, Reply login) {
    company.api.withToken(login).post("auth/token/revoke-self").expect(204);
  }
}
