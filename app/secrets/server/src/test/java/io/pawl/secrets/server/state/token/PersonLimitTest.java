// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.machine.Result;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Person;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PersonLimitTest {
  private static final String ROLE = "auth/oidc/people";

  private final TestState state = TestState.bootstrapped(Server.catalogOf(List.of()));
  private int tokens;

  private Token tokenOf(String subject) {
    Identity identity =
        new Identity(
            Person.principal("auth/oidc/", subject),
            ImmutableSortedSet.of(),
            Optional.empty(),
            Optional.of(new Person("oidc-dana", ROLE, true, false)));
    return Token.issue(
        Token.digestOf("token " + tokens++), TokenSpec.of(identity, 0), Optional.empty(), 0);
  }

  @Test
  void the_people_in_a_backup_from_pawl_2_0_are_adopted_from_their_tokens() {
    String principal = tokenOf("1").identity().name();
    state.execute(new TokenChange.Create(tokenOf("1"))).orThrow();
    state.execute(new Edit(tx -> PersonTable.remove(tx, principal))).orThrow();

    state.execute(PersonChange.Adopt.next(state.view()).orElseThrow()).orThrow();
    assertThat(PersonTable.get(state.view(), principal)).isPresent();

    state.execute(PersonChange.Adopt.next(state.view()).orElseThrow()).orThrow();
    assertThat(PersonChange.Adopt.next(state.view())).isEmpty();
  }

  @Test
  void a_person_cannot_take_all_the_room_that_their_role_has_left() {
    long used = TokenTable.MAX_BYTES_PER_PRINCIPAL - 2000;
    state.putCounter("!token-bytes|" + ROLE, used);

    List<Token> created =
        Stream.generate(() -> tokenOf("1"))
            .limit(100)
            .filter(token -> state.execute(new TokenChange.Create(token)) instanceof Result.Done)
            .toList();

    assertThat(created).hasSizeBetween(1, 10);
    Token colleagues = tokenOf("2");
    state.execute(new TokenChange.Create(colleagues)).orThrow();

    Stream.concat(created.stream(), Stream.of(colleagues))
        .forEach(token -> state.execute(new TokenChange.Revoke(token.digest())));
    assertThat(TokenTable.bytesOf(state.view(), ROLE)).isEqualTo(used);
  }
}
