// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server;

import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.Command;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Commands that set up tokens and policies, for tests that write to the log directly. */
public final class AccessFixtures {
  private AccessFixtures() {}

  /** A token that never expires, for a principal with its own policy or for an operator. */
  public static Token token(String secret, String principal, boolean isOperator) {
    TokenSpec spec = TokenSpec.of(Identity.named(principal, isOperator), 0);
    return Token.issue(Token.digestOf(secret), spec, Optional.empty(), 0);
  }

  public static Command create(Token token) {
    return new TokenChange.Create(token);
  }

  public static Command revoke(String secret) {
    return new TokenChange.Revoke(Token.digestOf(secret));
  }

  /** Suspends a principal. */
  public static Command deny(String principal) {
    return ownPolicy(principal, List.of(Policy.DENY_ALL));
  }

  /** Replaces a principal's own policy. */
  public static Command ownPolicy(String principal, List<Rule> rules) {
    return new PolicyChange.Put(Policy.of(PolicyName.ownedBy(principal), rules));
  }

  /** This many distinct policy names. */
  public static SortedSet<PolicyName> policies(long count) {
    return ImmutableSortedSet.copyOf(
        Stream.iterate(0, i -> i + 1).limit(count).map(i -> new PolicyName("p" + i)).toList());
  }
}
