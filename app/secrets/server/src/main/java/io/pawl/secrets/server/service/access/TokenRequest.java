// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.State;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A request for a token that derives from its creator's permissions. Durations are in milliseconds,
 * and 0 selects the default.
 *
 * @param policies empty for those of the creator
 * @param maxUses 0 for any number
 */
public record TokenRequest(
    Set<PolicyName> policies,
    boolean omitsDefaultPolicy,
    boolean isOrphan,
    long ttl,
    long explicitMaxTtl,
    long period,
    boolean renewable,
    long maxUses,
    String displayName,
    SortedMap<String, String> metadata) {

  /**
   * The policies of the new token. Without {@code sudo}, they are a subset of the creator's.
   *
   * @param held the creator's policies
   */
  SortedSet<PolicyName> policiesFor(Set<PolicyName> held, boolean hasSudo) {
    SortedSet<PolicyName> granted = new TreeSet<>(policies.isEmpty() ? held : policies);
    checkArgument(hasSudo || held.containsAll(granted), "child policies must be subset of parent.");
    if (granted.contains(PolicyName.ROOT)) {
      checkArgument(
          held.contains(PolicyName.ROOT),
          "root tokens may not be created without parent token being root.");
      return ImmutableSortedSet.of(PolicyName.ROOT);
    }
    if (omitsDefaultPolicy) {
      granted.remove(PolicyName.DEFAULT);
    } else if (held.contains(PolicyName.DEFAULT) || (hasSudo && !policies.isEmpty())) {
      granted.add(PolicyName.DEFAULT);
    }
    return granted;
  }

  /**
   * The groups of the new token, which it inherits together with the policies. Selecting policies
   * instead requires {@code sudo}: the token would either keep more than was selected, or escape
   * what a group denies.
   */
  Optional<Memberships> membershipsFor(Identity creator, boolean hasSudo) {
    if (policies.isEmpty()) {
      return creator.memberships();
    }
    checkArgument(
        hasSudo || creator.memberships().isEmpty(),
        "A token that belongs to groups needs sudo to select policies. Omit them to inherit all.");
    return Optional.empty();
  }

  /** A root token without a TTL or a period lives until its explicit maximum, or forever. */
  Lifetime lifetime(boolean isRoot, boolean creatorExpires, Mount.Settings method) {
    if (!isRoot || ttl > 0 || period > 0) {
      return Lifetime.of(
          ttl == 0 ? Lifetime.defaultTtlOf(method) : ttl,
          method.maxTtl(),
          explicitMaxTtl,
          period,
          renewable);
    }
    if (explicitMaxTtl > 0) {
      return new Lifetime(explicitMaxTtl, explicitMaxTtl, explicitMaxTtl, 0, renewable);
    }
    checkArgument(
        !creatorExpires, "expiring root tokens cannot create non-expiring root tokens. Set a ttl.");
    return Lifetime.UNLIMITED;
  }

  /** How a token that was issued for this request falls short of it. */
  Warnings warnings(Lifetime granted, State state) {
    return new Warnings().ifCapped(ttl, period, granted).ifUnknown(policies, state);
  }
}
