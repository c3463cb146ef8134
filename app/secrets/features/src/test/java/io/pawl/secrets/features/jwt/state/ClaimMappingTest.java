// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.secrets.features.jwt.state.ClaimRules.BoundClaim;
import io.pawl.secrets.features.login.state.RoleName;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a role takes from the claims of a login. */
class ClaimMappingTest {
  private static final ClaimRules RULES =
      new ClaimRules("sub", List.of(), "", false, List.of(new BoundClaim("org", List.of("a"))));
  private static final ClaimMapping MAPPING =
      new ClaimMapping("groups", ImmutableSortedMap.of("email", "mail", "teams", "team"));
  private static final JwtBinding ROLE = new JwtBinding(RULES, MAPPING, List.of());
  private static final Claims DANA = new Claims(Map.of("sub", "dana", "org", "a"));

  private static Claims with(String claim, Object value) {
    return new Claims(Map.of(claim, value)).completedBy(DANA);
  }

  @Test
  void groups_are_one_name_or_a_list_of_names_and_numbers() {
    Claims one = with("groups", "dev");
    Claims several = with("groups", List.of("dev", 7));

    assertThat(ROLE.violation(one)).isEmpty();
    assertThat(ROLE.violation(several)).isEmpty();
    assertThat(MAPPING.groups(one)).containsExactly("dev");
    assertThat(MAPPING.groups(several)).containsExactly("dev", "7");
    assertThat(ClaimMapping.NONE.groups(several)).isEmpty();
  }

  static Stream<Claims> invalidGroupsClaims() {
    return Stream.of(
        DANA,
        with("groups", true),
        with("groups", Map.of("name", "dev")),
        with("groups", List.of("dev", List.of("banned"))));
  }

  /** Ignoring such a claim could hide a group that denies access. */
  @ParameterizedTest
  @MethodSource("invalidGroupsClaims")
  void a_missing_or_malformed_groups_claim_is_refused(Claims claims) {
    assertThat(ROLE.violation(claims).orElseThrow()).contains("groups_claim groups");
  }

  @Test
  void a_jwt_role_admits_people_only_if_it_has_a_groups_claim() {
    assertThat(ROLE.admitsPeople()).isTrue();
    assertThat(new JwtBinding(RULES).admitsPeople()).isFalse();
  }

  @Test
  void metadata_has_the_role_and_the_mapped_claims_that_are_present() {
    assertThat(MAPPING.metadata(new RoleName("web"), with("teams", List.of("a", "b"))))
        .isEqualTo(Map.of("role", "web", "team", "a,b"));
  }

  @Test
  void a_claim_cannot_overwrite_the_role_or_another_claim() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ClaimMapping("", ImmutableSortedMap.of("a", "role")));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ClaimMapping("", ImmutableSortedMap.of("a", "key", "b", "key")));
  }

  /** An OIDC login asks the provider for more claims if they are incomplete. */
  @Test
  void claims_are_incomplete_if_they_lack_any_that_the_role_names() {
    assertThat(RULES.findsAllIn(DANA)).isTrue();
    assertThat(RULES.findsAllIn(new Claims(Map.of("sub", "dana")))).isFalse();
    assertThat(RULES.findsAllIn(new Claims(Map.of("org", "a")))).isFalse();

    assertThat(MAPPING.findsAllIn(new Claims(Map.of("groups", "", "email", "", "teams", ""))))
        .isTrue();
    assertThat(MAPPING.findsAllIn(new Claims(Map.of("email", "", "teams", "")))).isFalse();
    assertThat(MAPPING.findsAllIn(new Claims(Map.of("groups", "", "teams", "")))).isFalse();
    assertThat(ClaimMapping.NONE.findsAllIn(DANA)).isTrue();
  }

  @Test
  void completing_the_claims_overwrites_none_of_them() {
    Claims completed = DANA.completedBy(new Claims(Map.of("sub", "eve", "email", "d@a")));

    assertThat(completed.json()).isEqualTo(Map.of("sub", "dana", "org", "a", "email", "d@a"));
  }
}
