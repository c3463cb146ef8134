// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import io.pawl.domain.Command;
import io.pawl.domain.access.Identity;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Token;
import io.pawl.domain.access.TokenChange;
import io.pawl.domain.access.TokenSpec;
import io.pawl.domain.mount.Level;
import io.pawl.domain.mount.Mount;
import java.util.List;
import java.util.Optional;

/** Commands that set up tokens and policies, for tests that write to the log directly. */
public final class AccessFixtures {
  private AccessFixtures() {}

  /** A token that never expires, for a principal with its own policy or for an operator. */
  public static Token token(String secret, String principal, boolean isOperator) {
    TokenSpec spec = TokenSpec.of(Identity.named(principal, isOperator), 0);
    return Token.issue(Token.digestOf(secret), spec, Optional.empty(), 0);
  }

  public static Command create(Token token) {
    return new Command.ChangeTokens(new TokenChange.Create(token));
  }

  public static Command revoke(String secret) {
    return new Command.ChangeTokens(new TokenChange.Revoke(Token.digestOf(secret)));
  }

  /** Replaces a principal's own policy with one that grants access to a prefix. */
  public static Command allow(String principal, Level level, String prefix) {
    return ownPolicy(principal, level.rules(Mount.DEFAULT, prefix));
  }

  /** Suspends a principal. */
  public static Command deny(String principal) {
    return ownPolicy(principal, List.of(Policy.DENY_ALL));
  }

  /** Replaces a principal's own policy. */
  public static Command ownPolicy(String principal, List<Rule> rules) {
    return new Command.PutPolicy(Policy.of(PolicyName.ownedBy(principal), rules));
  }
}
