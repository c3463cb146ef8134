// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.policy.Identity;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class TokenTest {
  private static final Bytes DIGEST = Token.digestOf("abc");
  private static final Identity ALICE = Identity.named("alice", false);

  @Test
  void the_accessor_is_a_prefix_of_the_sha_256_of_the_secret() {
    assertThat(token(0).accessor())
        .isEqualTo("ba7816bf8f01cfea414140de")
        .matches(Token::isAccessor);
    assertThat(List.of("ba7816bf", "BA7816BF8F01CFEA414140DE", DIGEST.toHex()))
        .noneMatch(Token::isAccessor);
    assertThat(token(0).toString()).contains("ba7816bf8f", "alice").doesNotContain(DIGEST.toHex());
  }

  @Test
  void a_token_is_expired_from_its_expiry_time_on() {
    Token token = token(20);

    assertThat(token.expiry()).contains(30L);
    assertThat(token.isExpiredAt(29)).isFalse();
    assertThat(token.isExpiredAt(30)).isTrue();
    assertThat(token(0).expiry()).isEmpty();
  }

  @Test
  void a_revoked_token_is_expired_by_any_clock() {
    assertThat(token(0).revoked().isExpiredAt(Long.MIN_VALUE)).isTrue();
  }

  @Test
  void the_display_name_and_the_metadata_share_a_limit_in_bytes() {
    String longest = "é".repeat(1020);

    assertThatNoException().isThrownBy(() -> spec(ALICE, longest, Optional.empty()));
    assertInvalid(() -> spec(ALICE, longest + "e", Optional.empty()));
  }

  @Test
  void a_login_cannot_yield_a_root_token() {
    Optional<TokenSpec.Login> login = Optional.of(new TokenSpec.Login("auth/approle/", 1, "web"));

    assertThatNoException().isThrownBy(() -> spec(ALICE, "", login));
    assertInvalid(() -> spec(Identity.named("alice", true), "", login));
  }

  private static Token token(long ttl) {
    return Token.issue(DIGEST, TokenSpec.of(ALICE, ttl), Optional.empty(), 10);
  }

  private static TokenSpec spec(
      Identity identity, String displayName, Optional<TokenSpec.Login> login) {
    return new TokenSpec(
        identity, Lifetime.UNLIMITED, 0, displayName, ImmutableSortedMap.of("k", "v"), login);
  }

  private static void assertInvalid(ThrowingCallable constructor) {
    assertThatIllegalArgumentException().isThrownBy(constructor);
  }
}
