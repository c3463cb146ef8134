// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import static io.pawl.secrets.server.state.TestState.token;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.access.AccessSlice;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.token.TokenChange.Create;
import io.pawl.secrets.server.state.token.TokenChange.Revoke;
import io.pawl.secrets.server.state.token.TokenChange.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

/** Expiry, lookup, revocation and cleanup in forests of tokens. */
class TokenTableTest {

  /** A forest of tokens that were all created at time 0, parents before their children. */
  @Provide
  Arbitrary<List<Token>> forests() {
    record Node(long ttl, Optional<Integer> parent) {}
    return Combinators.combine(
            Arbitraries.of(0L, 0L, 10L, 20L, 30L),
            Arbitraries.integers().between(1, 5).optional(0.8))
        .as(Node::new)
        .list()
        .ofMinSize(1)
        .ofMaxSize(TokenTable.MAX_DEPTH)
        .map(
            nodes -> {
              List<Token> forest = new ArrayList<>();
              for (Node node : nodes) {
                Optional<Token> parent =
                    node.parent()
                        .filter(distance -> distance <= forest.size())
                        .map(distance -> forest.get(forest.size() - distance));
                forest.add(token(forest.size(), node.ttl(), parent));
              }
              return forest;
            });
  }

  @Property
  void a_revocation_invalidates_exactly_the_token_and_its_descendants_at_once(
      @ForAll("forests") List<Token> forest, @ForAll @IntRange(max = 15) int index) {
    TestState state = stateWith(forest);
    Token revoked = forest.get(index % forest.size());
    List<Bytes> family = new ArrayList<>(List.of(revoked.digest()));
    for (Token token : forest) {
      token.parent().filter(family::contains).ifPresent(parent -> family.add(token.digest()));
    }

    apply(state, new Revoke(revoked.digest()));

    assertThat(valid(state, forest, 0))
        .isEqualTo(forest.stream().filter(token -> !family.contains(token.digest())).toList());
  }

  @Property
  void a_token_without_a_use_limit_is_usable_until_its_effective_expiry(
      @ForAll("forests") List<Token> forest, @ForAll @LongRange(max = 30) long now) {
    State state = stateWith(forest).view();

    for (Token token : forest) {
      long expiry = TokenTable.effectiveExpiry(state, token).orElse(Long.MAX_VALUE);
      assertThat(TokenTable.isUsable(state, token, now)).isEqualTo(now < expiry);
    }
  }

  @Property
  void an_accessor_finds_only_its_own_token(@ForAll("forests") List<Token> forest) {
    State state = stateWith(forest).view();

    for (Token token : forest) {
      assertThat(TokenTable.withAccessor(state, token.accessor())).contains(token);
      assertThat(TokenTable.withAccessor(state, token.accessor().substring(0, 8))).isEmpty();
    }
    assertThat(TokenTable.withAccessor(state, "0".repeat(24))).isEmpty();
  }

  /** The leader may have planned the sweep before a renewal, so apply must not trust it. */
  @Property
  void a_sweep_never_removes_a_valid_token(
      @ForAll("forests") List<Token> forest, @ForAll @LongRange(max = 30) long now) {
    TestState state = stateWith(forest);
    List<Token> valid = valid(state, forest, now);
    List<Bytes> everything = forest.stream().map(Token::digest).toList();

    apply(state, new Sweep(now, everything));
    apply(state, new Sweep(now, Lists.reverse(everything)));

    assertThat(valid(state, forest, now)).isEqualTo(valid);
  }

  @Property
  void sweeps_leave_the_same_rows_as_if_the_invalid_tokens_had_never_existed(
      @ForAll("forests") List<Token> forest,
      @ForAll @IntRange(max = 15) int revoked,
      @ForAll @LongRange(max = 30) long now) {
    TestState state = stateWith(forest);
    apply(state, new Revoke(forest.get(revoked % forest.size()).digest()));
    List<Token> valid = valid(state, forest, now);

    sweepAll(state, now);

    assertThat(state.rows("!token")).isEqualTo(stateWith(valid).rows("!token"));
  }

  @Test
  void a_family_that_exceeds_a_sweep_is_removed_in_several() {
    Token root = token(0, 0, Optional.empty());
    Token child = token(1, 0, Optional.of(root));
    List<Token> family = new ArrayList<>(List.of(root, child));
    while (family.size() <= 2 * Sweep.MAX_TOKENS) {
      family.add(token(family.size(), 0, Optional.of(family.size() % 4 == 0 ? root : child)));
    }
    TestState state = stateWith(family);
    apply(state, new Revoke(root.digest()));

    assertThat(sweepAll(state, 0)).isEqualTo(3);
    assertThat(state.rows("!token")).isEmpty();
  }

  @Test
  void a_restore_drops_more_than_a_page_of_tokens() {
    TestState state = TestState.bootstrapped(Server.catalogOf(List.of()));
    for (int i = 0; i <= StatePage.MAX_ITEMS; i++) {
      state.execute(TestState.create(TestState.token(i, 10, Optional.empty())));
    }

    state.restore(
        KeyFixtures.bootstrap(new DekId(9), new DekId(10)),
        new ClusterId(1, 2),
        AccessSlice::removeCredentials);

    assertThat(state.rows("!token")).isEmpty();
  }

  @Test
  void a_principal_at_its_limit_loses_no_token_and_does_not_affect_others() {
    Token first = token(0, 0, Optional.empty());
    Token second = token(1, 0, Optional.empty());
    TestState state = stateWith(List.of(first));
    long size = TokenTable.bytesOf(state.view(), "app");
    state.putCounter("!token-bytes|app", TokenTable.MAX_BYTES_PER_PRINCIPAL - size);
    apply(state, new Create(second));

    Token third = token(2, 0, Optional.empty());
    assertThat(state.execute(new Create(third))).isInstanceOf(Result.Refused.class);
    assertThat(valid(state, List.of(first, second, third), 0)).containsExactly(first, second);

    TokenSpec other = TokenSpec.of(Identity.named("other", false), 0);
    apply(state, new Create(Token.issue(Token.digestOf("other"), other, Optional.empty(), 0)));
    apply(state, new Revoke(first.digest()));
    apply(state, new Create(third));
  }

  /** Returns the number of sweeps that it took. */
  private static int sweepAll(TestState state, long now) {
    int sweeps = 0;
    Optional<Sweep> next = TokenChange.Sweep.next(state.view(), now);
    while (next.isPresent()) {
      apply(state, next.get());
      sweeps++;
      assertThat(sweeps).as("sweeps").isLessThan(10);
      next = TokenChange.Sweep.next(state.view(), now);
    }
    return sweeps;
  }

  private static List<Token> valid(TestState state, List<Token> tokens, long now) {
    return tokens.stream()
        .filter(token -> TokenTable.valid(state.view(), token.digest(), now).isPresent())
        .toList();
  }

  private static TestState stateWith(List<Token> tokens) {
    TestState state = new TestState();
    tokens.forEach(token -> apply(state, new Create(token)));
    return state;
  }

  private static void apply(TestState state, TokenChange change) {
    assertThat(state.execute(change)).isInstanceOf(Done.class);
  }
}
