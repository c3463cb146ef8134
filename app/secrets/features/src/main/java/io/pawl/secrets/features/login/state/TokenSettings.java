// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedSet;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import java.util.SortedSet;

/**
 * The tokens that a role issues. Durations are in milliseconds, and 0 selects the default.
 *
 * @param maxUses how many requests each token serves, or 0 for any number
 */
public record TokenSettings(
    SortedSet<PolicyName> policies,
    boolean omitsDefaultPolicy,
    long ttl,
    long maxTtl,
    long explicitMaxTtl,
    long period,
    long maxUses) {
  public static final TokenSettings DEFAULT =
      new TokenSettings(ImmutableSortedSet.of(), false, 0, 0, 0, 0, 0);

  public TokenSettings {
    policies = ImmutableSortedSet.copyOf(policies);
    checkArgument(!policies.contains(PolicyName.ROOT), "A role cannot grant the root policy.");
    checkArgument(
        policies.size() < Identity.MAX_POLICIES,
        "A role must have fewer than %s policies.",
        Identity.MAX_POLICIES);
    Lifetime.requireDurations(ttl, maxTtl, explicitMaxTtl, period);
    checkArgument(maxTtl == 0 || ttl <= maxTtl, "token_ttl must not exceed token_max_ttl.");
    checkArgument(maxUses >= 0, "The number of uses must not be negative.");
  }

  SortedSet<PolicyName> grantedPolicies() {
    return omitsDefaultPolicy
        ? policies
        : ImmutableSortedSet.<PolicyName>naturalOrder()
            .addAll(policies)
            .add(PolicyName.DEFAULT)
            .build();
  }

  /** The mount supplies the default TTL, and a limit that no role can exceed. */
  public Lifetime lifetime(Mount.Settings mount) {
    long ceiling = Lifetime.maxTtlOf(mount);
    return Lifetime.of(
        ttl == 0 ? Lifetime.defaultTtlOf(mount) : ttl,
        maxTtl == 0 ? ceiling : Math.min(maxTtl, ceiling),
        explicitMaxTtl,
        period,
        /* renewable= */ true);
  }
}
