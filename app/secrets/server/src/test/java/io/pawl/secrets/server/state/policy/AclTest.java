// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static io.pawl.secrets.server.state.policy.Capability.DENY;
import static io.pawl.secrets.server.state.policy.Capability.LIST;
import static io.pawl.secrets.server.state.policy.Capability.READ;
import static io.pawl.secrets.server.state.policy.Capability.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How rules match paths, and which of them decides. */
class AclTest {

  @Provide
  Arbitrary<String> paths() {
    return segments("a", "b", "ab");
  }

  @Provide
  Arbitrary<String> patterns() {
    return Combinators.combine(segments("a", "b", "+", "+"), Arbitraries.of("", "*", "/*"))
        .as(String::concat)
        .filter(pattern -> !pattern.contains("+*"));
  }

  @Provide
  Arbitrary<List<Rule>> rules() {
    return Combinators.combine(patterns(), Arbitraries.of(READ, UPDATE, DENY))
        .as((pattern, capability) -> Rule.of(pattern, capability))
        .list()
        .ofMaxSize(12);
  }

  private static Arbitrary<String> segments(String... choices) {
    return Arbitraries.of(choices).list().ofMinSize(1).ofMaxSize(3).map(it -> String.join("/", it));
  }

  @Property(tries = 500)
  void a_pattern_matches_like_its_regular_expression(
      @ForAll("patterns") String pattern, @ForAll("paths") String path) {
    String regex = pattern.replace("*", ".*").replace("+", "[^/]*");

    assertThat(new PathPattern(pattern).matches(path)).isEqualTo(Pattern.matches(regex, path));
  }

  @Property(tries = 500)
  void a_pattern_has_an_example_for_every_prefix_of_a_path_that_it_matches(
      @ForAll("patterns") String text, @ForAll("paths") String path) {
    PathPattern pattern = new PathPattern(text);

    for (int length = 0; length <= path.length(); length++) {
      String prefix = path.substring(0, length);
      Optional<String> example = pattern.exampleStartingWith(prefix);

      assertThat(example.stream()).allMatch(it -> it.startsWith(prefix) && pattern.matches(it));
      if (pattern.matches(path)) {
        assertThat(example).isPresent();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    // No wildcard
    "a/b/c, a/b/c*",
    // A later first wildcard
    "a/b/*, a/+/c",
    "a/*, +/b/c",
    // No trailing star
    "a/+/+, a/*",
    // Fewer segment wildcards
    "a/+/c, a/+/+",
    // Longer
    "+/b/c*, +/b/*",
    // Lexicographically greater
    "+/b/+, +/+/c",
  })
  void only_the_pattern_with_the_highest_precedence_counts(String higher, String lower) {
    assertThat(acl(Rule.of(higher, READ), Rule.of(lower, DENY)).permits("a/b/c", READ)).isTrue();
    assertThat(acl(Rule.of(higher, UPDATE), Rule.of(lower, READ)).permits("a/b/c", READ)).isFalse();
    assertThat(acl(Rule.of(lower, READ)).permits("a/b/c", READ)).isTrue();
  }

  /** Observed on Vault 2.0.1. */
  @ParameterizedTest
  @CsvSource({"c+/+c, c+/*, c+/+c", "a/+c/b, a/+/+, a/+c*", "+c/b, +c*, +c/+"})
  void a_literal_plus_sign_can_rank_as_a_wildcard(String path, String higher, String lower) {
    assertThat(acl(Rule.of(higher, READ), Rule.of(lower, DENY)).permits(path, READ)).isTrue();
    assertThat(acl(Rule.of(lower, READ)).permits(path, READ)).isTrue();
  }

  /** Observed on Vault 2.0.1. */
  @ParameterizedTest
  @CsvSource({"a/b/, a/b", "a/b, a/b*", "a/b, a/b/*", "a/b/+, a/b/*"})
  void a_listing_prefers_exact_rules_and_then_wildcards_that_match_without_the_slash(
      String higher, String lower) {
    assertThat(acl(Rule.of(higher, LIST), Rule.of(lower, DENY)).permits("a/b/", LIST)).isTrue();
    assertThat(acl(Rule.of(higher, READ), Rule.of(lower, LIST)).permits("a/b/", LIST)).isFalse();
    assertThat(acl(Rule.of(lower, LIST)).permits("a/b/", LIST)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"a/*, a/b/*", "a/b*, a/b/*", "a/+, a/b/*", "a/*, a/b/+", "*, a/+/", "*, a/+/*"})
  void a_more_specific_pattern_that_needs_the_slash_decides_a_listing_only_if_it_denies(
      String broad, String specific) {
    Acl denying = acl(Rule.of(broad, LIST), Rule.of(specific, DENY));

    assertThat(denying.permits("a/b/", LIST)).isFalse();
    assertThat(denying.matches("a/b/", LIST).map(match -> match.rule().pattern().text()))
        .containsExactly(specific, broad);
    assertThat(acl(Rule.of(broad, LIST), Rule.of(specific, READ)).permits("a/b/", LIST)).isTrue();
    assertThat(acl(Rule.of(broad, READ), Rule.of(specific, LIST)).permits("a/b/", LIST)).isFalse();
  }

  @Test
  void a_denial_yields_only_to_a_more_specific_rule_that_grants_the_listing() {
    Rule broad = Rule.of("a/*", LIST);
    Rule denial = Rule.of("a/b/*", DENY);

    assertThat(acl(broad, denial, Rule.of("a/b/+", LIST)).permits("a/b/", LIST)).isTrue();
    assertThat(acl(broad, denial, Rule.of("a/b/+", READ)).permits("a/b/", LIST)).isFalse();
    assertThat(acl(broad, Rule.of("+/b/*", DENY)).permits("a/b/", LIST)).isTrue();
  }

  @Test
  void only_a_listing_may_leave_out_the_trailing_slash() {
    Acl acl = acl(Rule.of("a", READ, LIST, Capability.SUDO));

    assertThat(Stream.of(Capability.values()).filter(it -> acl.permits("a/", it)))
        .containsExactly(LIST, Capability.SUDO);
  }

  @Test
  void equal_patterns_add_up_unless_one_denies() {
    Acl both = acl(Rule.of("a/*", READ), Rule.of("a/*", UPDATE));

    assertThat(Stream.of(Capability.values()).filter(it -> both.permits("a/b", it)))
        .containsExactly(READ, UPDATE);
    assertThat(both.matches("a/b", READ).findFirst().orElseThrow().policies()).hasSize(2);
    assertThat(acl(Rule.of("a/*", READ), Rule.of("a/*", DENY)).permits("a/b", READ)).isFalse();
  }

  @Property
  void neither_the_order_of_rules_nor_their_division_into_policies_matters(
      @ForAll("rules") List<Rule> rules, @ForAll("paths") String path, @ForAll Random random) {
    List<Rule> shuffled = new ArrayList<>(rules);
    Collections.shuffle(shuffled, random);
    Acl single = new Acl(List.of(Policy.of(PolicyName.DEFAULT, rules)));

    assertThat(acl(shuffled.toArray(Rule[]::new)).permits(path, READ))
        .isEqualTo(single.permits(path, READ));
  }

  @Property
  void access_needs_a_matching_grant_and_an_exact_denial_always_wins(
      @ForAll("rules") List<Rule> rules, @ForAll("paths") String path) {
    Rule[] irrelevant =
        rules.stream()
            .filter(rule -> !rule.pattern().matches(path) || !rule.capabilities().contains(READ))
            .toArray(Rule[]::new);
    Rule[] denied =
        Stream.concat(rules.stream(), Stream.of(Rule.of(path, DENY))).toArray(Rule[]::new);

    assertThat(acl(irrelevant).permits(path, READ)).isFalse();
    assertThat(acl(denied).permits(path, READ)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "a/b/c, true",
    "a/b/, true",
    "+/b/c, true",
    "a*, true",
    "a/b, true",
    "a/c, false",
    "a/bc/*, false"
  })
  void a_rule_reaches_into_a_directory_if_it_matches_it_or_a_path_there(
      String pattern, boolean reaches) {
    assertThat(acl(Rule.of(pattern, LIST)).reachesInto("a/b/")).isEqualTo(reaches);
    assertThat(acl(Rule.of(pattern, DENY)).reachesInto("a/b/")).isFalse();
    assertThat(acl(Rule.of(pattern)).reachesInto("a/b/")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"*, a*, false", "a*, a/, false", "*, a/*, true", "a/b, *, true", "+, a/, true"})
  void a_denial_hides_a_directory_only_from_a_plain_prefix_that_it_overrides(
      String granted, String denied, boolean reaches) {
    assertThat(acl(Rule.of(granted, READ), Rule.of(denied, DENY)).reachesInto("a/"))
        .isEqualTo(reaches);
  }

  /** Puts each rule in a policy of its own. */
  private static Acl acl(Rule... rules) {
    List<Policy> policies = new ArrayList<>();
    for (Rule rule : rules) {
      policies.add(Policy.of(new PolicyName("p" + policies.size()), List.of(rule)));
    }
    return new Acl(policies);
  }
}
