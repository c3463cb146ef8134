// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.PersonChange;
import io.pawl.secrets.server.state.token.PersonRecord;
import io.pawl.secrets.server.state.token.PersonTable;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whom the cluster forgets when a login method has too many people. */
class PersonEvictionTest {
  private static final String METHOD = SignOnFixtures.MOUNT.path();
  private static final Bytes SIZE = Bytes.utf8("!people-bytes|" + METHOD);
  private static final long TARGET_BYTES = 6 << 20;

  private final TestState state = TestState.bootstrapped(CATALOG);
  private final State view = state.view();
  private final Mount method;

  PersonEvictionTest() {
    state.execute(new MountChange.Add(SignOnFixtures.MOUNT)).orThrow();
    method = MountTable.get(view, METHOD).orElseThrow();
  }

  @Test
  void only_the_excess_is_evicted_starting_with_the_oldest_login() {
    String second = signInAndOut("a", 20, /* isOperator= */ false);
    long recordBytes = view.counter(SIZE);
    signInAndOut("b", 30, /* isOperator= */ false);
    String first = signInAndOut("c", 10, /* isOperator= */ false);

    assertThat(evictionsWithExcess(0)).isEmpty();
    assertThat(evictionsWithExcess(1)).containsExactly(first);
    assertThat(evictionsWithExcess(recordBytes)).containsExactly(first);
    assertThat(evictionsWithExcess(recordBytes + 1)).containsExactly(first, second);
  }

  /** The leader may have planned the eviction before a login, so apply must not trust it. */
  @Test
  void an_enabled_method_keeps_its_operators_and_people_with_a_token_or_a_denial() {
    String operator = signInAndOut("operator", 10, /* isOperator= */ true);
    String signedIn = signIn("signed-in", 10, /* isOperator= */ false);
    String denied = signInAndOut("denied", 10, /* isOperator= */ false);
    state.execute(AccessFixtures.deny(denied)).orThrow();
    String idle = signInAndOut("idle", 20, /* isOperator= */ false);

    assertThat(evictionsWithExcess(TARGET_BYTES)).containsExactly(idle);

    state.execute(new PersonChange.Evict(List.of(operator, signedIn, denied, idle))).orThrow();
    assertThat(PersonTable.all(view, METHOD))
        .map(PersonRecord::principal)
        .containsExactlyInAnyOrder(operator, signedIn, denied);
  }

  @Test
  void disabling_the_method_evicts_even_its_operators() {
    String operator = signInAndOut("operator", 10, /* isOperator= */ true);
    assertThat(PersonTable.evictions(view)).isEmpty();

    state.execute(new MountChange.Remove(METHOD)).orThrow();

    assertThat(PersonTable.evictions(view)).containsExactly(operator);
    state.execute(new PersonChange.Evict(List.of(operator))).orThrow();
    assertThat(PersonTable.all(view, METHOD)).isEmpty();
  }

  private List<String> evictionsWithExcess(long bytes) {
    state.putCounter(SIZE, TARGET_BYTES + bytes);
    return PersonTable.evictions(view).toList();
  }

  private String signInAndOut(String subject, long at, boolean isOperator) {
    String principal = signIn(subject, at, isOperator);
    state.execute(AccessFixtures.revoke(subject)).orThrow();
    return principal;
  }

  /** Returns the person's principal. The subject is also the secret of their token. */
  private String signIn(String subject, long at, boolean isOperator) {
    TokenSpec.Login role = new TokenSpec.Login(METHOD, method.id(), "people");
    Person person = new Person(subject, role.principal(), /* hasOwnRules= */ true, isOperator);
    Identity identity =
        new Identity(
            Person.principal(METHOD, subject),
            ImmutableSortedSet.of(),
            Optional.empty(),
            Optional.of(person));
    TokenSpec spec =
        new TokenSpec(
            identity, Lifetime.UNLIMITED, 0, "", ImmutableSortedMap.of(), Optional.of(role));
    Token token = Token.issue(Token.digestOf(subject), spec, Optional.empty(), at);
    state.execute(TestState.create(token)).orThrow();
    return identity.name();
  }
}
