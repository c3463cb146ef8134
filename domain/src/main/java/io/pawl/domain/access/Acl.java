// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Everything that a set of policies permits. Rules with the same pattern add up, and of the
 * patterns that match a path, only the one with the highest precedence counts. Whatever it does not
 * grant is denied. Immutable.
 */
public final class Acl {
  public static final Acl ROOT = new Acl(List.of());

  /** Permits nothing, not even what any authenticated client may do. */
  public static final Acl SUSPENDED = new Acl(List.of());

  private final Map<String, Match> exact = new HashMap<>();

  /** In order of precedence. */
  private final List<Match> wildcards = new ArrayList<>();

  /** The sum of all rules with one pattern, and the policies that they come from. */
  public record Match(Rule rule, Set<PolicyName> policies) {
    public boolean grants(Capability capability) {
      return rule.capabilities().contains(capability)
          && !rule.capabilities().contains(Capability.DENY);
    }

    private Match plus(Match other) {
      return new Match(
          new Rule(rule.pattern(), Sets.union(rule.capabilities(), other.rule.capabilities())),
          ImmutableSortedSet.copyOf(Sets.union(policies, other.policies)));
    }
  }

  public Acl(List<Policy> policies) {
    Map<PathPattern, Match> merged = new LinkedHashMap<>();
    for (Policy policy : policies) {
      for (Rule rule : policy.rules()) {
        merged.merge(rule.pattern(), new Match(rule, Set.of(policy.name())), Match::plus);
      }
    }
    merged.forEach(
        (pattern, match) -> {
          if (pattern.isExact()) {
            exact.put(pattern.text(), match);
          } else {
            wildcards.add(match);
          }
        });
    wildcards.sort(Comparator.comparing(match -> match.rule().pattern(), PathPattern.PRECEDENCE));
  }

  public boolean isRoot() {
    return this == ROOT;
  }

  public boolean isSuspended() {
    return this == SUSPENDED;
  }

  public boolean permits(String path, Capability capability) {
    return isRoot()
        || matches(path, capability).findFirst().filter(it -> it.grants(capability)).isPresent();
  }

  /**
   * The rules that match a request, in order of precedence. The first one decides it.
   *
   * <p>A listing is of a directory, and its rules may leave out the trailing slash. As in Vault
   * 2.0.1, a wildcard that matches without the slash precedes every wildcard that needs it: {@code
   * a/*} decides the listing of {@code a/b/}, whatever {@code a/b/*} says.
   */
  public Stream<Match> matches(String path, Capability capability) {
    // A listing may also need sudo, which the same rule must grant.
    if (!path.endsWith("/") || (capability != Capability.LIST && capability != Capability.SUDO)) {
      return Stream.concat(exactMatch(path), wildcardMatches(path));
    }
    String withoutSlash = path.substring(0, path.length() - 1);
    return Streams.concat(
            exactMatch(path),
            exactMatch(withoutSlash),
            wildcardMatches(withoutSlash),
            wildcardMatches(path))
        .distinct();
  }

  private Stream<Match> exactMatch(String path) {
    return Stream.ofNullable(exact.get(path));
  }

  private Stream<Match> wildcardMatches(String path) {
    return wildcards.stream().filter(match -> match.rule().pattern().matches(path));
  }

  /**
   * Whether the ACL grants anything in a directory, whose name ends with a slash. This is Vault's
   * test for revealing a mount. It is approximate, and never decides access to what is inside.
   */
  public boolean reachesInto(String directory) {
    return isRoot()
        || Stream.concat(
                matches(directory, Capability.LIST).limit(1),
                all().filter(match -> match.rule().pattern().reachesInto(directory)))
            .anyMatch(match -> match.rule().capabilities().stream().anyMatch(match::grants));
  }

  private Stream<Match> all() {
    return Stream.concat(exact.values().stream(), wildcards.stream());
  }

  /** Roughly the memory that this ACL takes, in bytes. */
  public int footprint() {
    return all().mapToInt(match -> 256 + 2 * match.rule().pattern().text().length()).sum();
  }
}
