// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.pawl.domain.machine.State;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * A client principal, its policies and its groups. Both are looked up by name for every request.
 *
 * @param person present if the principal is one
 */
public record Identity(
    String name,
    SortedSet<PolicyName> policies,
    Optional<Memberships> memberships,
    Optional<Person> person) {
  public static final int MAX_POLICIES = 64;

  public Identity {
    policies = ImmutableSortedSet.copyOf(policies);
    Principal.requireValid(name);
    checkArgument(
        policies.size() <= MAX_POLICIES, "A token can have at most %s policies.", MAX_POLICIES);
  }

  public Identity(String name, SortedSet<PolicyName> policies, Optional<Memberships> memberships) {
    this(name, policies, memberships, Optional.empty());
  }

  public Identity(String name, SortedSet<PolicyName> policies) {
    this(name, policies, Optional.empty());
  }

  /** The identity of a certificate, or of a token that an operator issues to a name. */
  public static Identity named(String name, boolean isOperator) {
    return new Identity(
        Principal.requireAvailable(name),
        isOperator
            ? ImmutableSortedSet.of(PolicyName.ROOT)
            : ImmutableSortedSet.of(PolicyName.DEFAULT, PolicyName.ownedBy(name)));
  }

  public Identity plus(Set<PolicyName> more) {
    return new Identity(
        name, ImmutableSortedSet.copyOf(Sets.union(policies, more)), memberships, person);
  }

  /** The principal, given the {@link #acl} of this identity. */
  public Principal principal(Acl acl) {
    return Principal.client(name, acl.isRoot());
  }

  /** The principals whose denial suspends it. */
  public List<String> principals() {
    return person.map(it -> List.of(name, it.role())).orElse(List.of(name));
  }

  public boolean isSuspendedIn(State state) {
    return principals().stream().anyMatch(principal -> PolicyTable.isSuspended(state, principal));
  }

  public List<Memberships.Grant> groups(State state) {
    boolean mayOperate = person.filter(Person::mayOperate).isPresent();
    return memberships.stream()
        .flatMap(it -> it.grantsIn(state).stream())
        .map(grant -> mayOperate ? grant : grant.withoutRoot())
        .toList();
  }

  /** The policies that it has apart from its groups. A person's own is not stored in tokens. */
  public Set<PolicyName> directPolicies() {
    return person.filter(Person::hasOwnRules).isPresent()
        ? Sets.union(policies, Set.of(PolicyName.ownedBy(name)))
        : policies;
  }

  public SortedSet<PolicyName> groupPolicies(State state) {
    return ImmutableSortedSet.copyOf(
        groups(state).stream().flatMap(group -> group.policies().stream()).toList());
  }

  public Set<PolicyName> allPolicies(State state) {
    return ImmutableSortedSet.copyOf(Sets.union(directPolicies(), groupPolicies(state)));
  }

  /** Combines its own policies with those of its groups. One that does not exist grants nothing. */
  public Acl acl(State state) {
    if (isSuspendedIn(state)) {
      return Acl.SUSPENDED;
    }
    Set<PolicyName> all = allPolicies(state);
    return all.contains(PolicyName.ROOT)
        ? Acl.ROOT
        : new Acl(
            all.stream()
                .flatMap(policy -> PolicyTable.get(state, policy).stream())
                .map(Policy::inEffect)
                .toList());
  }

  /** For reporting what it may do. Only the pipeline authorizes a request. */
  public Predicate<Permission> permissions(State state) {
    Acl acl = acl(state);
    return permission -> permission.isGrantedTo(principal(acl), acl);
  }
}
