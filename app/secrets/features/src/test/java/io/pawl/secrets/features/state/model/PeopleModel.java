// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.token.PersonChange;
import io.pawl.secrets.server.state.token.PersonRecord;
import io.pawl.secrets.server.state.token.PersonTable;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Specifies the records of people. */
final class PeopleModel {
  private final NavigableMap<String, PersonRecord> people = new TreeMap<>();
  private boolean isAdopted;

  /** Generates changes for the principals that tokens have, so that some cannot be evicted. */
  static Arbitrary<Template<Command>> changes() {
    Arbitrary<String> principals = Arbitraries.of("alice", "auth/sso/sub:1", "auth/sso/sub:2");
    Arbitrary<PersonRecord.LastLogin> logins =
        TokenCommands.times()
            .map(
                at ->
                    new PersonRecord.LastLogin(
                        at,
                        new TokenSpec.Login("auth/sso/", 1, "people"),
                        Optional.empty(),
                        /* wasOperator= */ false));
    Arbitrary<PersonRecord> records =
        Combinators.combine(principals, Arbitraries.of("dana", "eric"), logins.optional())
            .as(PersonRecord::new);
    return Arbitraries.<Command>oneOf(
            records.list().ofMaxSize(3).map(PersonChange.Adopt::new),
            principals.list().ofMaxSize(3).map(PersonChange.Evict::new))
        .map(Template::constant);
  }

  void change(PersonChange change, Predicate<String> hasTokenOrPolicy) {
    if (change instanceof PersonChange.Adopt adopt) {
      isAdopted |= adopt.people().isEmpty();
      for (PersonRecord person : adopt.people()) {
        people.merge(
            person.principal(),
            person,
            (old, added) -> lastSeen(added) > lastSeen(old) ? added : old);
      }
    } else {
      ((PersonChange.Evict) change)
          .principals().stream().filter(hasTokenOrPolicy.negate()).forEach(people::remove);
    }
  }

  private static long lastSeen(PersonRecord person) {
    return person.lastLogin().map(PersonRecord.LastLogin::at).orElse(0L);
  }

  void verify(State state) {
    assertThat(PersonTable.all(state, "").toList())
        .as("people")
        .isEqualTo(List.copyOf(people.values()));
    assertThat(state.get(Bytes.utf8("!people-adopted")).isPresent()).isEqualTo(isAdopted);
    assertThat(Tables.rows(state, "!people-bytes|").values().stream().mapToLong(Rows::number).sum())
        .isEqualTo(
            Tables.rows(state, "!person|").entrySet().stream()
                .mapToLong(row -> row.getKey().length() + row.getValue().length())
                .sum());
  }
}
