// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.pawl.domain.machine.State;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * A client principal, its policies and its groups. Both are looked up by name for every request.
 */
public record Identity(
    String name, SortedSet<PolicyName> policies, Optional<Memberships> memberships) {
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

  public Identity(String name, SortedSet<PolicyName> policies) {
    this(name, policies, Optional.empty());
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

  public List<Memberships.Grant> groups(State state) {
    return memberships.map(it -> it.grantsIn(state)).orElse(List.of());
  }

  public SortedSet<PolicyName> groupPolicies(State state) {
    return ImmutableSortedSet.copyOf(
        groups(state).stream().flatMap(group -> group.policies().stream()).toList());
  }

  /** Combines its own policies with those of its groups. One that does not exist grants nothing. */
  public Acl acl(State state) {
    if (PolicyTable.get(state, PolicyName.ownedBy(name))
        .filter(Policy::suspendsOwner)
        .isPresent()) {
      return Acl.SUSPENDED;
    }
    if (policies.contains(PolicyName.ROOT)) {
      return Acl.ROOT;
    }
    return new Acl(
        Sets.union(policies, groupPolicies(state)).stream()
            .flatMap(policy -> PolicyTable.get(state, policy).stream())
            .toList());
  }

  /** For reporting what it may do. Only the pipeline authorizes a request. */
  public Predicate<Permission> permissions(State state) {
    Acl acl = acl(state);
    return permission -> permission.isGrantedTo(principal(), acl);
  }
}
