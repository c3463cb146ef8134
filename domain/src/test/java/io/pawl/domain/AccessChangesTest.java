// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.Command.ChangeAccess;
import io.pawl.domain.Result.Done;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.AccessChange.Allow;
import io.pawl.domain.access.AccessChange.Create;
import io.pawl.domain.access.AccessChange.Deny;
import io.pawl.domain.access.AccessChange.Remove;
import io.pawl.domain.access.AccessChange.Restore;
import io.pawl.domain.access.AccessChange.Revoke;
import io.pawl.domain.access.Rights;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Rule.Right;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessChangesTest {
  private final TestState state = TestState.founded();

  private Result make(AccessChange change) {
    return state.make(new ChangeAccess(change));
  }

  private boolean may(String name, Right right, String prefix) {
    return state.view().access().grants(name).permit(name, right, prefix);
  }

  @ParameterizedTest
  @CsvSource({
    "READ, billing/db, true",
    "WRITE, billing/db, true",
    "READ, billing, false",
    "READ, billing2/db, false",
    "READ, shared/db, true",
    "WRITE, shared/db, false",
    "READ, share, false",
    "READ, mail/db, true",
    "WRITE, mail/db, true",
    "READ, other/db, false",
  })
  void a_name_has_its_own_values_and_those_of_its_rules(Right right, String prefix, boolean may) {
    make(new Allow("billing", new Rule(Right.READ, "shared/")));
    make(new Allow("billing", new Rule(Right.WRITE, "mail/")));

    assertThat(may("billing", right, prefix)).isEqualTo(may);
  }

  /** Otherwise, billing would have values of billing/worker, and the other way around. */
  @Test
  void a_name_with_a_slash_has_no_values_of_its_own() {
    assertThat(may("billing/worker", Right.READ, "billing/worker/db")).isFalse();
  }

  @Test
  void a_name_that_is_denied_has_only_what_it_is_allowed_later() {
    make(new Allow("billing", new Rule(Right.READ, "shared/")));

    make(new Deny("billing"));

    assertThat(may("billing", Right.READ, "billing/db")).isFalse();
    assertThat(may("billing", Right.READ, "shared/db")).isFalse();

    make(new Allow("billing", new Rule(Right.READ, "mail/")));

    assertThat(may("billing", Right.READ, "mail/db")).isTrue();
    assertThat(may("billing", Right.READ, "billing/db")).isFalse();

    make(new Restore("billing"));

    assertThat(may("billing", Right.READ, "mail/db")).isTrue();
    assertThat(may("billing", Right.READ, "billing/db")).isTrue();
  }

  @Test
  void a_rule_can_be_removed_once() {
    make(new Allow("billing", new Rule(Right.READ, "shared/")));

    assertThat(make(new Remove("billing", "shared/"))).isInstanceOf(Done.class);

    assertThat(state.view().access().grants()).isEmpty();
    assertThat(make(new Remove("billing", "shared/")))
        .isEqualTo(new Refused(Sentinel.RULE_UNKNOWN, "billing has no rule for prefix 'shared/'."));
  }

  @Test
  void a_name_has_a_hundred_rules_at_most() {
    for (int i = 0; i < Rights.RULES_MAX; i++) {
      assertThat(make(new Allow("a", new Rule(Right.READ, "folder" + i)))).isInstanceOf(Done.class);
    }

    assertThat(make(new Allow("a", new Rule(Right.READ, "folder0")))).isInstanceOf(Done.class);
    assertThat(make(new Allow("a", new Rule(Right.READ, "another"))))
        .isEqualTo(new Refused(Sentinel.RULES_FULL, "a already has 100 rules."));
  }

  @Test
  void a_token_is_there_until_it_is_revoked_or_replaced() {
    make(new Create(token(1, 0), List.of()));
    make(new Create(token(2, 10), List.of()));
    assertThat(state.view().access().tokens()).containsExactly(token(1, 0), token(2, 10));

    make(new Create(token(3, 11), List.of(token(2, 10).digest())));

    assertThat(state.view().access().tokens()).containsExactly(token(1, 0), token(3, 11));
    Revoke revocation = new Revoke(token(1, 0).digest());
    assertThat(make(revocation)).isInstanceOf(Done.class);
    assertThat(state.view().access().token(token(1, 0).digest())).isEmpty();
    assertThat(make(revocation))
        .isEqualTo(new Refused(Sentinel.TOKEN_UNKNOWN, "The token has already been revoked."));
  }

  private static Token token(int digest, long expiresAt) {
    return new Token(
        Bytes.ofHex("%02x".formatted(digest).repeat(Token.DIGEST_LENGTH)),
        "a",
        false,
        5,
        expiresAt);
  }
}
