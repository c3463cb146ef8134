// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Utf8;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An ACL policy, as in Vault. The serving member parses it, so apply never depends on a parser.
 *
 * @param source the HCL or JSON that the rules came from. It is returned verbatim, because tools
 *     such as Terraform compare it with their own copy
 */
public record Policy(PolicyName name, String source, List<Rule> rules) {
  public static final int MAX_SOURCE_BYTES = 60 << 10;
  public static final int MAX_RULES = 1000;

  private static final String DISPLAY_NAME = "# display name: ";

  /** In a principal's own policy, this rule suspends the principal. */
  public static final Rule DENY_ALL = Rule.of("*", Capability.DENY);

  /** The {@code default} policy, until somebody changes it. */
  public static final Policy DEFAULT =
      of(
          PolicyName.DEFAULT,
          List.of(
              Rule.of("auth/token/lookup-self", Capability.READ),
              Rule.of("auth/token/renew-self", Capability.UPDATE),
              Rule.of("auth/token/revoke-self", Capability.UPDATE),
              Rule.of("sys/capabilities-self", Capability.UPDATE)));

  public Policy {
    rules = List.copyOf(rules);
    checkArgument(!name.equals(PolicyName.ROOT), "The root policy cannot be changed.");
    checkArgument(
        isWithinLimits(source, rules),
        "A policy must not exceed %s bytes or %s rules. Split it, or use shorter prefixes.",
        MAX_SOURCE_BYTES,
        MAX_RULES);
  }

  /** A policy whose source is generated from its rules. */
  public static Policy of(PolicyName name, List<Rule> rules) {
    return new Policy(name, sourceOf(Optional.empty(), rules), rules);
  }

  /**
   * A principal's own policy. A comment names a person, who has no record before cluster version 4.
   */
  public static Policy ownedBy(String principal, Optional<String> displayName, List<Rule> rules) {
    return new Policy(PolicyName.ownedBy(principal), sourceOf(displayName, rules), rules);
  }

  /** Whether {@link #ownedBy} would stay within the limits. */
  public static boolean fits(Optional<String> displayName, List<Rule> rules) {
    return isWithinLimits(sourceOf(displayName, rules), rules);
  }

  private static boolean isWithinLimits(String source, List<Rule> rules) {
    return Utf8.encodedLength(source) <= MAX_SOURCE_BYTES && rules.size() <= MAX_RULES;
  }

  private static String sourceOf(Optional<String> displayName, List<Rule> rules) {
    return displayName.map(it -> DISPLAY_NAME + it + "\n").orElse("")
        + rules.stream().map(rule -> rule + "\n").collect(joining());
  }

  /** The display name that {@link #ownedBy} has kept. */
  public Optional<String> ownerDisplayName() {
    return Optional.of(source.substring(0, Math.max(0, source.indexOf('\n'))))
        .filter(line -> line.startsWith(DISPLAY_NAME))
        .map(line -> line.substring(DISPLAY_NAME.length()));
  }

  /** Whether this is a principal's own policy, and overrides all its others, even {@code root}. */
  public boolean suspendsOwner() {
    return name.isOwnedByPrincipal() && rules.contains(DENY_ALL);
  }

  /**
   * The rules that apply now. A role or a group may have the policy of a denied principal, which
   * then denies every path that it names. Omitting its rules could expose wider ones.
   */
  Policy inEffect() {
    if (!suspendsOwner()) {
      return this;
    }
    Set<Capability> deny = Set.of(Capability.DENY);
    return new Policy(
        name, source, rules.stream().map(it -> new Rule(it.pattern(), deny)).toList());
  }
}
