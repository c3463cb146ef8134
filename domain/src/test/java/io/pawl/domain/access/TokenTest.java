// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.Guard;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class TokenTest {
  private static final Bytes DIGEST = Token.digestOf("abc");

  @Test
  void a_token_is_identified_by_a_prefix_of_the_sha_256_of_its_secret() {
    assertThat(token("alice", 0).id()).isEqualTo("ba7816bf8f");
    assertThat(token("alice", 0).toString())
        .contains("ba7816bf8f", "alice")
        .doesNotContain(DIGEST.toHex());
  }

  @Test
  void a_token_is_expired_from_its_expiry_time_on() {
    Token token = token("alice", 30);

    assertThat(token.ttlMillis()).isEqualTo(20);
    assertThat(token.expiry()).contains(30L);
    assertThat(token.isExpiredAt(29)).isFalse();
    assertThat(token.isExpiredAt(30)).isTrue();
  }

  @Test
  void a_token_without_an_expiry_time_never_expires() {
    Token token = token("alice", 0);

    assertThat(token.ttlMillis()).isEqualTo(Long.MAX_VALUE);
    assertThat(token.expiry()).isEmpty();
    assertThat(token.isExpiredAt(Long.MAX_VALUE)).isFalse();
  }

  @Test
  void a_name_must_have_1_to_100_well_formed_characters() {
    assertThat(token("a".repeat(100), 0).principal()).hasSize(100);
    for (String invalid : List.of("", "a".repeat(101), "\ud83d")) {
      assertThatIllegalArgumentException().isThrownBy(() -> token(invalid, 0));
    }
  }

  private static Token token(String name, long expiresAt) {
    return new Token(DIGEST, name, false, 10, expiresAt);
  }

  @Test
  void a_digest_must_have_32_bytes() {
    Bytes truncated = DIGEST.prefix(31);

    assertThatIllegalArgumentException().isThrownBy(() -> new Token(truncated, "a", false, 0, 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new AccessChange.RevokeToken(truncated));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new AccessChange.CreateToken(token("a", 0), List.of(truncated)));
    assertThatIllegalArgumentException().isThrownBy(() -> new Guard.ByToken(0, truncated, 0));
  }

  @Test
  void a_new_token_replaces_at_most_1000_others() {
    Token token = token("a", 0);

    assertThat(new AccessChange.CreateToken(token, nCopies(1000, DIGEST)).evicted()).hasSize(1000);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new AccessChange.CreateToken(token, nCopies(1001, DIGEST)));
  }
}
