// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;

/** A client principal and its policies. The policies are looked up by name for every request. */
public record Identity(String name, SortedSet<PolicyName> policies) {
  public static final int MAX_POLICIES = 64;

  public Identity {
    policies = ImmutableSortedSet.copyOf(policies);
    checkArgument(
        Principal.isValidName(name),
        "A principal's name must have 1 to %s bytes.",
        Principal.MAX_NAME_BYTES);
    checkArgument(
        policies.size() <= MAX_POLICIES, "A token can have at most %s policies.", MAX_POLICIES);
  }

  /** The identity of a certificate, or of a token that an operator issues to a name. */
  public static Identity named(String name, boolean isOperator) {
    checkArgument(
        Principal.isAvailable(name),
        "A principal's name must have 1 to %s bytes, and must not start with %s.",
        Principal.MAX_NAME_BYTES,
        Principal.ASSIGNED);
    return new Identity(
        name,
        isOperator
            ? ImmutableSortedSet.of(PolicyName.ROOT)
            : ImmutableSortedSet.of(PolicyName.DEFAULT, PolicyName.ownedBy(name)));
  }

  public Principal principal() {
    return Principal.client(name, policies.contains(PolicyName.ROOT));
  }

  /** Combines the policies. One that does not exist grants nothing. */
  public Acl acl(Function<PolicyName, Optional<Policy>> lookup) {
    if (lookup.apply(PolicyName.ownedBy(name)).filter(Policy::suspendsOwner).isPresent()) {
      return Acl.SUSPENDED;
    }
    return policies.contains(PolicyName.ROOT)
        ? Acl.ROOT
        : new Acl(policies.stream().map(lookup).flatMap(Optional::stream).toList());
  }
}
