// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.domain.access.Rule.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The JSON bodies for tokens and access rules. See {@link Api}. */
public final class AccessApi {
  private AccessApi() {}

  /**
   * A request to create a token.
   *
   * @param name the principal that the token authenticates
   * @param operator whether the token grants all permissions
   * @param seconds the TTL; empty if the token never expires
   */
  public record CreateTokenRequest(String name, boolean operator, Optional<Long> seconds) {}

  /** A newly created token. This is the only response that contains its secret. */
  public record CreateTokenResponse(String token, String id) {
    @Override
    public String toString() {
      return "token " + id;
    }
  }

  /** A {@linkplain Page page} of tokens, without their secrets. */
  public record TokenList(List<TokenInfo> tokens, Optional<String> next) {}

  /** The metadata of a token, without its secret. */
  public record TokenInfo(
      String id, String name, boolean operator, Instant created, Optional<Instant> expires) {}

  /** Grants a permission on all values under a prefix. */
  public record Rule(Level level, String prefix) {}

  /** A principal's access rules, which add to the default access to its own prefix. */
  public record PrincipalRules(String name, boolean denied, List<Rule> rules) {}

  /** A {@linkplain Page page} of the principals that have access rules. */
  public record RuleList(List<PrincipalRules> names, Optional<String> next) {}
}
