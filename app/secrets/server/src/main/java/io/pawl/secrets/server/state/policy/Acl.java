// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Everything that a set of policies permits. Rules with the same pattern are merged, and of the
 * patterns that match a path, only the one with the highest precedence counts. Whatever it does not
 * grant is denied. Immutable.
 */
public final class Acl {
  public static final Acl ROOT = new Acl(List.of());

  /** Permits nothing, not even what any authenticated client may do. */
  static final Acl SUSPENDED = new Acl(List.of());

  private final Map<String, Match> exact = new LinkedHashMap<>();

  /** In order of precedence. */
  private final List<Match> wildcards = new ArrayList<>();

  /** The union of all rules with one pattern, and the policies that they come from. */
  public record Match(Rule rule, Set<PolicyName> policies) {
    public boolean grants(Capability capability) {
      return rule.capabilities().contains(capability) && !denies();
    }

    private boolean denies() {
      return rule.capabilities().contains(Capability.DENY);
    }

    private Match plus(Match other) {
      return new Match(
          new Rule(rule.pattern(), Sets.union(rule.capabilities(), other.rule.capabilities())),
          ImmutableSortedSet.copyOf(Sets.union(policies, other.policies)));
    }
  }

  public Acl(List<Policy> policies) {
    // Keyed by strings, which are comparable, so that hash collisions do not slow the map down.
    Map<String, Match> merged = new LinkedHashMap<>();
    for (Policy policy : policies) {
      for (Rule rule : policy.rules()) {
        merged.merge(rule.pattern().text(), new Match(rule, Set.of(policy.name())), Match::plus);
      }
    }
    merged.forEach(
        (pattern, match) -> {
          if (match.rule().pattern().isExact()) {
            exact.put(pattern, match);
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
   * 2.0.1, a wildcard that matches without the slash precedes the wildcards that need it, so {@code
   * a/*} decides the listing of {@code a/b/}. The exception is a more specific denial, such as one
   * of {@code a/b/*}.
   */
  public Stream<Match> matches(String path, Capability capability) {
    // A listing may also need sudo, which the same rule must grant.
    if (!path.endsWith("/") || (capability != Capability.LIST && capability != Capability.SUDO)) {
      return Stream.concat(exactMatch(path), wildcardMatches(path));
    }
    return directoryMatches(path, overridingDenials(path, capability));
  }

  private Stream<Match> directoryMatches(String directory, Stream<Match> overrides) {
    return Streams.concat(
            exactMatch(directory),
            exactMatch(withoutSlash(directory)),
            overrides,
            wildcardMatches(withoutSlash(directory)),
            wildcardMatches(directory))
        .distinct();
  }

  private static String withoutSlash(String directory) {
    return directory.substring(0, directory.length() - 1);
  }

  /** The denials of a directory that outrank every grant, and every match without the slash. */
  private Stream<Match> overridingDenials(String directory, Capability capability) {
    return wildcards.stream()
        .takeWhile(match -> !match.rule().pattern().matches(withoutSlash(directory)))
        .filter(match -> match.rule().pattern().matches(directory))
        .takeWhile(match -> !match.grants(capability))
        .filter(Match::denies);
  }

  private Stream<Match> exactMatch(String path) {
    return Stream.ofNullable(exact.get(path));
  }

  private Stream<Match> wildcardMatches(String path) {
    return wildcards.stream().filter(match -> match.rule().pattern().matches(path));
  }

  /**
   * Whether the ACL grants anything in a directory, whose name ends with a slash. This decides
   * whether to reveal a mount. It is approximate, and never decides access to what is inside.
   */
  boolean reachesInto(String directory) {
    return isRoot()
        || Stream.concat(
                directoryMatches(directory, Stream.empty()).limit(1),
                all().filter(match -> match.rule().pattern().reachesInto(directory)))
            .anyMatch(match -> match.rule().capabilities().stream().anyMatch(match::grants));
  }

  public Stream<PathPattern> patterns() {
    return all().map(match -> match.rule().pattern());
  }

  private Stream<Match> all() {
    return Stream.concat(exact.values().stream(), wildcards.stream());
  }

  /** Roughly the memory that this ACL takes, in bytes. */
  public int footprint() {
    return all().mapToInt(match -> 256 + 2 * match.rule().pattern().text().length()).sum();
  }
}
