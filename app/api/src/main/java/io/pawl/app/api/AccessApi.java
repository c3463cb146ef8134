// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.api;

import com.google.common.base.Joiner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The JSON bodies for tokens and the principals' own policies. See {@link Api}. */
public final class AccessApi {
  private AccessApi() {}

  /** Shows a principal, after its display name if it has one. */
  public static String describe(String principal, Optional<String> displayName) {
    return displayName.map(name -> "%s (%s)".formatted(name, principal)).orElse(principal);
  }

  /**
   * A request to create a token.
   *
   * @param name the principal that the token authenticates
   * @param operator whether the token grants all permissions
   * @param ttlSeconds the TTL; empty if the token never expires
   * @param policies in addition to {@code default} and the principal's own
   */
  public record CreateTokenRequest(
      String name, boolean operator, Optional<Long> ttlSeconds, Optional<List<String>> policies) {}

  /** A newly created token. This is the only response that contains its secret. */
  public record CreateTokenResponse(String token, String id, Optional<List<String>> warnings) {
    @Override
    public String toString() {
      return "token " + id;
    }
  }

  /** A page of tokens, without their secrets. */
  public record TokenList(List<TokenInfo> tokens, Optional<String> next) {}

  /**
   * The metadata of a token, without its secret.
   *
   * @param name the principal that the token authenticates
   * @param displayName a label for people, such as who logged in
   * @param person the display name of the principal, if that is a person
   * @param groupPolicies those that its groups grant, if any
   */
  public record TokenInfo(
      String id,
      String name,
      String displayName,
      Optional<String> person,
      List<String> policies,
      Optional<List<String>> groupPolicies,
      Instant created,
      Optional<Instant> expires) {}

  /** Grants a level of access to all values under a prefix. */
  public record Grant(Level level, String prefix) {}

  /**
   * A change to a principal's own rules.
   *
   * @param principal what the name in the request turned out to mean
   * @param person its display name, if it is a person
   * @param uncovered after a denial, the credentials that the principal created or that have its
   *     name, and that still work
   */
  public record Changed(
      long revision,
      String principal,
      Optional<String> person,
      Optional<List<String>> uncovered,
      Optional<List<String>> warnings) {}

  /** A rule of a policy. */
  public record PathRule(String path, List<String> capabilities) {

    @Override
    public String toString() {
      return "%s  %s".formatted(path, Joiner.on(", ").join(capabilities));
    }
  }

  /** The rules of a principal's own policy. */
  public record PrincipalRules(
      String name, Optional<String> person, boolean denied, List<PathRule> rules) {}

  /** A page of the principals that have a policy of their own. */
  public record RuleList(List<PrincipalRules> principals, Optional<String> next) {}

  /**
   * Explains a principal's capabilities on a path.
   *
   * @param groups empty unless it is a token that belongs to a group
   * @param denied whether {@code pawl deny} has suspended it, so that no rule counts
   * @param matches in order of precedence. Only the first one counts
   */
  public record Explanation(
      String principal,
      Optional<String> person,
      List<String> policies,
      Optional<List<GroupPolicies>> groups,
      boolean denied,
      List<Match> matches) {}

  /** The policies that a token has through a group. */
  public record GroupPolicies(String name, List<String> policies) {}

  /** The union of the rules with one path pattern, and the policies that they come from. */
  public record Match(PathRule rule, List<String> policies) {}
}
