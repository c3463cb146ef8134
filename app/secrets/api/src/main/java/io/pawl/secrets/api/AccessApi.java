// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import com.google.common.base.Ascii;
import com.google.common.base.Joiner;
import io.pawl.core.internal.protocol.Api;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The JSON bodies for tokens and the principals' own policies. See {@link Api}. */
public final class AccessApi {
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

  private AccessApi() {}

  /** Shows a principal, after its display name if it has one. The result is safe to print. */
  public static String describe(String principal, Optional<String> displayName) {
    return printable(
        displayName.map(name -> "%s (%s)".formatted(name, principal)).orElse(principal));
  }

  /**
   * Replaces the characters that could control a terminal, forge a line or reverse its direction.
   */
  public static String printable(String text) {
    return UNPRINTABLE.matcher(text).replaceAll("?");
  }

  /** What a name can mean. */
  public enum Kind {
    PERSON(""),
    /** The client certificates and the tokens that have one name. */
    APPLICATION("app:"),
    ROLE(""),
    GROUP("group:");

    private final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }

    public String prefix() {
      return prefix;
    }

    /** The name that never means anything else. One that starts with auth/ already does. */
    public String qualify(String name) {
      return name.startsWith("auth/") ? name : prefix + name;
    }

    /** Shows the kind and the identity, as in {@code person oidc-dana (auth/oidc/sub:1)}. */
    public String describe(String name, Optional<String> displayName) {
      return this + " " + AccessApi.describe(qualify(name), displayName);
    }

    @Override
    public String toString() {
      return Ascii.toLowerCase(name());
    }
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
   * @param expires the earliest expiry of the token and its ancestors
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
   * @param tokens the number of valid tokens that the change affects
   * @param uncovered after a denial, the credentials that the principal created or that have its
   *     name, and that still work
   */
  public record Changed(
      long revision,
      String principal,
      Optional<String> person,
      Kind kind,
      long tokens,
      Optional<List<String>> uncovered,
      Optional<List<String>> warnings) {}

  /** A rule of a policy. */
  public record PathRule(String path, List<String> capabilities) {

    @Override
    public String toString() {
      return "%s  %s".formatted(printable(path), Joiner.on(", ").join(capabilities));
    }
  }

  /**
   * A principal and its access.
   *
   * @param id its qualified name
   * @param otherRules those of its own policy that were written by hand, or have outlived a mount
   * @param policies those of its valid tokens, and of its certificate or its next login
   * @param groups those of a person's last login
   * @param tokens the number of its valid tokens
   * @param lastLogin recorded only for people
   */
  public record PrincipalInfo(
      String id,
      Kind kind,
      Optional<String> displayName,
      boolean denied,
      List<Grant> grants,
      List<PathRule> otherRules,
      List<String> policies,
      List<String> groups,
      long tokens,
      Optional<Instant> lastLogin) {}

  /** A page of the people, applications and roles. */
  public record PrincipalList(List<PrincipalInfo> principals, Optional<String> next) {}

  /**
   * Explains a principal's capabilities on a path.
   *
   * @param groups empty unless it belongs to a group
   * @param denied whether {@code pawl deny} has suspended it, so that no rule counts
   * @param matches in order of precedence. Only the first one counts
   * @param notes say which credential this describes, and which others get a different answer
   */
  public record Explanation(
      String principal,
      Optional<String> person,
      Kind kind,
      List<String> policies,
      Optional<List<GroupPolicies>> groups,
      boolean denied,
      List<Match> matches,
      Optional<List<String>> notes) {}

  /** The policies that a token has through a group. */
  public record GroupPolicies(String name, List<String> policies) {}

  /** The union of the rules with one path pattern, and the policies that they come from. */
  public record Match(PathRule rule, List<String> policies) {}
}
