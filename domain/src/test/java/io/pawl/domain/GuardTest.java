// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.Command.ChangeAccess;
import io.pawl.domain.Result.Done;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Rule.Right;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GuardTest {
  private static final Bytes DIGEST = Bytes.ofHex("01".repeat(Token.DIGEST_LENGTH));
  private static final Bytes OTHER = Bytes.ofHex("02".repeat(Token.DIGEST_LENGTH));
  private static final long EXPIRY = 100;

  private final TestState state = TestState.founded();

  GuardTest() {
    create(DIGEST);
  }

  @Test
  void a_revoked_token_is_rejected_and_the_state_is_unchanged() {
    Guard guard = byToken(EXPIRY - 1);
    change(new AccessChange.Revoke(DIGEST));

    assertRejected(guard);
  }

  @Test
  void a_token_that_had_expired_by_the_timestamp_is_rejected() {
    assertRejected(byToken(EXPIRY));
  }

  @Test
  void every_change_of_the_rules_invalidates_earlier_guards() {
    for (AccessChange change :
        List.of(
            new AccessChange.Allow("a", new Rule(Right.READ, "b/")),
            new AccessChange.Remove("a", "b/"),
            new AccessChange.Deny("a"),
            new AccessChange.Restore("a"))) {
      Guard byToken = byToken(0);
      Guard byCertificate = new Guard.ByCertificate(state.view().access().rulesVersion());
      change(change);

      assertRejected(byToken);
      assertRejected(byCertificate);
    }
  }

  @Test
  void creating_and_revoking_other_tokens_does_not_invalidate_a_guard() {
    Guard guard = byToken(0);
    create(OTHER);
    change(new AccessChange.Revoke(OTHER));

    assertThat(propose(guard)).isInstanceOf(Done.class);
  }

  @Test
  void a_rejected_proposal_succeeds_under_the_same_id_with_a_fresh_guard() {
    Guard stale = byToken(0);
    change(new AccessChange.Deny("other"));
    assertRejected(stale);

    assertThat(propose(byToken(0))).isInstanceOf(Done.class);
  }

  private Guard byToken(long at) {
    return new Guard.ByToken(state.view().access().rulesVersion(), DIGEST, at);
  }

  private void create(Bytes digest) {
    change(new AccessChange.Create(new Token(digest, "a", false, 0, EXPIRY), List.of()));
  }

  private void change(AccessChange change) {
    state.make(new ChangeAccess(change)).orThrow();
  }

  private Result propose(Guard guard) {
    Command command = new Command.Register(TestState.registration(TestState.STORAGE, 1));
    return state.apply(List.of(new Proposal(new RequestId(0, 0, 1), command, guard))).get(0);
  }

  private void assertRejected(Guard guard) {
    Map<Bytes, Bytes> before = state.rows();

    assertThat(propose(guard))
        .isInstanceOfSatisfying(
            Refused.class,
            refused -> assertThat(refused.sentinel()).isEqualTo(Sentinel.AUTHORIZATION_STALE));
    assertThat(state.rows()).isEqualTo(before);
  }
}
