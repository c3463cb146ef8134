// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.secrets.features.jwt.state.ClaimRules.BoundClaim;
import io.pawl.secrets.features.kubernetes.state.KubernetesBinding;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.login.state.Glob;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

class ClaimMatchingTest {
  private static final long NOW = 1_800_000_000;
  private static final Endpoint ISSUER = new Endpoint("https://issuer.example", "");
  private static final JwtConfig CONFIG =
      new JwtConfig(new SigningKeys.Jwks(ISSUER), ISSUER.url(), "", List.of());
  private static final JwtBinding ROLE =
      new JwtBinding(new ClaimRules("sub", List.of("pawl", "vault"), "billing", false, List.of()));

  private static final Map<String, ?> VALID =
      Map.of(
          "iss",
          ISSUER.url(),
          "exp",
          NOW + 1,
          "aud",
          "pawl",
          "sub",
          "billing",
          "groups",
          List.of("dev", "ops"),
          "verified",
          true,
          "run",
          42L,
          "https://example.com/ref",
          "refs/heads/main",
          "kubernetes.io",
          Map.of("serviceaccount", Map.of("name", "billing"), "a/b~c", "escaped"));

  private static Claims with(String claim, Object value) {
    Map<String, Object> claims = new HashMap<>(VALID);
    claims.put(claim, value);
    return new Claims(claims);
  }

  private static Claims without(String claim) {
    Map<String, Object> claims = new HashMap<>(VALID);
    claims.remove(claim);
    return new Claims(claims);
  }

  private static String violation(Claims claims) {
    return CONFIG.violation(claims, NOW * 1000).or(() -> ROLE.violation(claims)).orElse("");
  }

  private static boolean matches(boolean usesGlobs, BoundClaim... bound) {
    return new JwtBinding(new ClaimRules("sub", List.of("pawl"), "", usesGlobs, List.of(bound)))
        .violation(new Claims(VALID))
        .isEmpty();
  }

  private static BoundClaim claim(String name, String... values) {
    return new BoundClaim(name, List.of(values));
  }

  @Test
  void issuer_audience_and_subject_must_match() {
    assertThat(violation(new Claims(VALID))).isEmpty();
    assertThat(violation(with("aud", List.of("other", "vault")))).isEmpty();
    for (String claim : List.of("iss", "aud", "sub")) {
      assertThat(
              List.of(without(claim), with(claim, VALID.get(claim) + "2"), with(claim, List.of())))
          .allSatisfy(claims -> assertThat(violation(claims)).contains("(" + claim + ")"));
    }
    assertThat(violation(with("sub", List.of("billing", "other")))).contains("(sub)");
  }

  @Test
  void discovery_binds_its_own_issuer_by_default() {
    Claims foreign = with("iss", "https://other.example");
    SigningKeys discovery = new SigningKeys.Discovery(ISSUER);

    assertThat(new JwtConfig(discovery, "", "", List.of()).violation(foreign, NOW * 1000))
        .isPresent();
    assertThat(
            new JwtConfig(discovery, "https://other.example", "", List.of())
                .violation(foreign, NOW * 1000))
        .isEmpty();
    assertThat(new JwtConfig(CONFIG.keys(), "", "", List.of()).violation(foreign, NOW * 1000))
        .isEmpty();
  }

  @Test
  void a_role_without_audiences_accepts_only_jwts_without_one() {
    JwtBinding role = new JwtBinding(new ClaimRules("sub", List.of(), "billing", false, List.of()));

    assertThat(role.violation(without("aud"))).isEmpty();
    assertThat(role.violation(new Claims(VALID))).get().asString().contains("no bound_audiences");
  }

  @Test
  void a_jwt_must_expire_and_be_current_within_a_minute_of_clock_skew() {
    assertThat(violation(with("exp", NOW - 59))).isEmpty();
    assertThat(violation(with("exp", NOW - 60))).contains("expired");
    assertThat(violation(without("exp"))).contains("no expiration time");
    assertThat(violation(with("exp", "9999999999"))).contains("no expiration time");
    for (String claim : List.of("nbf", "iat")) {
      assertThat(violation(with(claim, NOW + 60))).isEmpty();
      assertThat(violation(with(claim, NOW + 61))).contains("not valid yet");
      assertThat(violation(with(claim, Long.MAX_VALUE))).contains("not valid yet");
      assertThat(violation(with(claim, "0"))).contains("not valid yet");
    }
  }

  @Test
  void the_user_claim_must_be_a_string() {
    assertThat(
            new JwtBinding(new ClaimRules("run", List.of("pawl"), "", false, List.of()))
                .violation(new Claims(VALID)))
        .get()
        .asString()
        .contains("user_claim");
  }

  @Test
  void every_bound_claim_must_have_one_of_its_values() {
    assertThat(
            matches(
                false,
                claim("groups", "ops", "sales"),
                claim("verified", "true"),
                claim("run", "42")))
        .isTrue();
    assertThat(matches(false, claim("groups", "ops"), claim("verified", "false"))).isFalse();
    assertThat(matches(false, claim("groups"))).isFalse();
    assertThat(matches(false, claim("missing", ""))).isFalse();
  }

  @Test
  void a_leading_slash_starts_a_json_pointer() {
    assertThat(
            matches(
                false,
                claim("/kubernetes.io/serviceaccount/name", "billing"),
                claim("/kubernetes.io/a~1b~0c", "escaped"),
                claim("/groups/1", "ops")))
        .isTrue();
    for (String pointer :
        List.of(
            "/groups/2",
            "/groups/-1",
            "/sub/0",
            "/kubernetes.io",
            "/",
            "kubernetes.io/serviceaccount/name")) {
      assertThat(matches(true, claim(pointer, "*"))).as(pointer).isFalse();
    }
  }

  @Test
  void a_star_is_a_wildcard_only_in_globs() {
    BoundClaim branch = claim("https://example.com/ref", "refs/heads/*");

    assertThat(matches(true, branch)).isTrue();
    assertThat(matches(false, branch)).isFalse();
  }

  @Property(tries = 2000)
  void globs_agree_with_regular_expressions(
      @ForAll @Chars({'a', 'b', '*'}) @StringLength(max = 6) String glob,
      @ForAll @Chars({'a', 'b'}) @StringLength(max = 6) String text) {
    assertThat(Glob.anyMatches(List.of(glob), text))
        .isEqualTo(text.matches(glob.replace("*", ".*")));
  }

  @Test
  void a_role_must_bind_something() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new JwtBinding(new ClaimRules("sub", List.of(), "", false, List.of())));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new KubernetesBinding(List.of(), List.of("*"), ""));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new KubernetesBinding(List.of("*"), List.of(), ""));
  }
}
