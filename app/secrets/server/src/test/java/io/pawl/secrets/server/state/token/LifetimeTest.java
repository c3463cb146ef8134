// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import static io.pawl.secrets.server.state.token.Lifetime.DEFAULT_TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class LifetimeTest {
  private static final long CREATED = 1_000;

  @Provide
  Arbitrary<Long> durations() {
    return Arbitraries.of(0L, 1L, 10L, 20L, DEFAULT_TTL, DEFAULT_TTL + 1, Lifetime.LONGEST);
  }

  @Property
  void a_new_token_gets_its_period_or_ttl_within_every_limit(
      @ForAll("durations") long ttl,
      @ForAll("durations") long maxTtl,
      @ForAll("durations") long explicitMaxTtl,
      @ForAll("durations") long period) {
    Lifetime lifetime = Lifetime.of(ttl, maxTtl, explicitMaxTtl, period, true);

    assertThat(lifetime.expiry(CREATED, CREATED, 0) - CREATED)
        .isEqualTo(shortest(period > 0 ? period : ttl, orDefault(maxTtl), explicitMaxTtl));
  }

  @Property
  void a_renewal_gets_its_increment_but_never_passes_a_maximum(
      @ForAll("durations") long maxTtl,
      @ForAll("durations") long explicitMaxTtl,
      @ForAll("durations") long age,
      @ForAll("durations") long increment) {
    Lifetime lifetime = Lifetime.of(5, maxTtl, explicitMaxTtl, 0, true);

    assertThat(lifetime.expiry(CREATED, CREATED + age, increment) - CREATED)
        .isEqualTo(
            shortest(age + (increment > 0 ? increment : 5), orDefault(maxTtl), explicitMaxTtl));
  }

  @Property
  void a_periodic_token_ignores_the_increment_and_ends_only_at_an_explicit_maximum(
      @ForAll("durations") long maxTtl,
      @ForAll("durations") long explicitMaxTtl,
      @ForAll("durations") long age,
      @ForAll("durations") long increment) {
    Lifetime lifetime = Lifetime.of(0, maxTtl, explicitMaxTtl, 15, true);

    assertThat(lifetime.expiry(CREATED, CREATED + age, increment) - CREATED)
        .isEqualTo(shortest(age + shortest(15, maxTtl), explicitMaxTtl));
  }

  @Test
  void a_duration_is_between_zero_and_a_century() {
    assertThat(Lifetime.fixed(Lifetime.LONGEST).expiry(0, 0, 0)).isEqualTo(Lifetime.LONGEST);
    assertThatIllegalArgumentException().isThrownBy(() -> Lifetime.fixed(Lifetime.LONGEST + 1));
    assertThatIllegalArgumentException().isThrownBy(() -> Lifetime.fixed(-1));
  }

  /** Ignores 0, which means no limit. */
  private static long orDefault(long maxTtl) {
    return maxTtl == 0 ? DEFAULT_TTL : maxTtl;
  }

  private static long shortest(long... durations) {
    return LongStream.of(durations).filter(duration -> duration > 0).min().orElseThrow();
  }
}
