// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Streams;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.AccessApi.Kind;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.token.PersonRecord;
import io.pawl.secrets.server.state.token.PersonTable;
import io.pawl.secrets.server.state.token.RoleOwner;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The people, applications, roles and groups that exist in a state. It serves one request, and any
 * method may scan the store.
 */
final class Principals {
  private final State state;
  private final Set<String> operators;
  private final Supplier<Map<String, PersonRecord>> awaitingAdoption;

  /** Creates a view in which the certificates with these names are operators. */
  Principals(State state, Set<String> operators) {
    this.state = state;
    this.operators = operators;
    this.awaitingAdoption = Suppliers.memoize(() -> PersonTable.awaitingAdoption(state));
  }

  /** The lookups are unguarded, so that a principal cannot stall its denial by editing its role. */
  static Principals of(Context.Read context) {
    return new Principals(context.unguardedState(), context.operatorCertificates());
  }

  State state() {
    return state;
  }

  /** Everything that exists, in no particular order, and possibly more than once. */
  Stream<NamedPrincipal> all() {
    Stream<NamedPrincipal> people =
        PersonTable.all(state, "")
            .filter(person -> person.lastLoginIn(state).isPresent())
            .map(person -> awaitingAdoption.get().getOrDefault(person.principal(), person))
            .map(
                person -> NamedPrincipal.of(person.principal(), Optional.of(person.displayName())));
    Stream<String> others =
        Streams.concat(
            operators.stream(),
            RoleOwner.all(state).map(TokenSpec.Login::principal),
            TokenTable.principals(state, ""),
            PolicyTable.owned(state, "").map(policy -> policy.name().owner()));
    return Streams.concat(
        people,
        others
            .filter(Principal::isValidName)
            .map(name -> labeled(NamedPrincipal.of(name, Optional.empty()))),
        Memberships.groupsIn(state)
            .map(group -> new NamedPrincipal(Kind.GROUP, group.name(), group.alias())));
  }

  boolean exists(NamedPrincipal principal) {
    return ownPolicy(principal).isPresent() || existsApartFromDenial(principal);
  }

  boolean existsApartFromDenial(NamedPrincipal principal) {
    return switch (principal.kind()) {
      case PERSON -> hasTokenOrGrants(principal) || lastLogin(principal).isPresent();
      case APPLICATION -> hasTokenOrGrants(principal) || isOperatorCertificate(principal);
      case ROLE -> hasTokenOrGrants(principal) || identityOfRole(principal).isPresent();
      case GROUP -> identityOfGroup(principal).isPresent();
    };
  }

  private boolean hasTokenOrGrants(NamedPrincipal principal) {
    return TokenTable.hasAny(state, principal.name())
        || ownPolicy(principal)
            .filter(it -> !it.rules().equals(List.of(Policy.DENY_ALL)))
            .isPresent();
  }

  boolean isOperatorCertificate(NamedPrincipal principal) {
    return principal.kind() == Kind.APPLICATION && operators.contains(principal.name());
  }

  /** Adds the display name of a person or a delegated token, if one is known. */
  NamedPrincipal labeled(NamedPrincipal principal) {
    Optional<String> label = principal.label();
    if (principal.kind() == Kind.PERSON) {
      label =
          recordOf(principal)
              .map(PersonRecord::displayName)
              .or(() -> ownPolicy(principal).flatMap(Policy::ownerDisplayName));
    } else if (principal.isDelegatedToken()) {
      label =
          TokenTable.withAccessor(state, principal.localName())
              .map(token -> token.spec().displayName());
    }
    return new NamedPrincipal(principal.kind(), principal.name(), label);
  }

  Optional<Policy> ownPolicy(NamedPrincipal principal) {
    return principal.kind() == Kind.GROUP
        ? Optional.empty()
        : PolicyTable.get(state, PolicyName.ownedBy(principal.name()));
  }

  Optional<PersonRecord.LastLogin> lastLogin(NamedPrincipal principal) {
    return principal.kind() == Kind.PERSON
        ? recordOf(principal).flatMap(person -> person.lastLoginIn(state))
        : Optional.empty();
  }

  private Optional<PersonRecord> recordOf(NamedPrincipal person) {
    return Optional.ofNullable(awaitingAdoption.get().get(person.name()))
        .or(() -> PersonTable.get(state, person.name()));
  }

  /** The valid tokens that act for a principal. Those of a role include its people's. */
  Stream<Token> tokens(NamedPrincipal principal, long now) {
    if (principal.kind() == Kind.GROUP || !TokenTable.hasAny(state, principal.name())) {
      return Stream.empty();
    }
    return TokenTable.all(state)
        .filter(token -> token.identity().principals().contains(principal.name()))
        .filter(token -> TokenTable.isUsable(state, token, now));
  }

  /**
   * What a principal gets without an existing token: with its certificate, or at its next login. A
   * person is assumed to have the role and the groups of their last one.
   */
  Identity identity(NamedPrincipal principal) {
    String name = principal.name();
    Identity none = new Identity(name, ImmutableSortedSet.of());
    return switch (principal.kind()) {
      case PERSON ->
          lastLogin(principal)
              .map(login -> identityAfter(login, principal))
              .orElseGet(() -> none.plus(Set.of(PolicyName.ownedBy(name))));
      case APPLICATION ->
          principal.isDelegatedToken()
              ? none
              : Identity.named(name, isOperatorCertificate(principal));
      case ROLE -> identityOfRole(principal).orElse(none);
      case GROUP -> identityOfGroup(principal).orElse(none);
    };
  }

  private Identity identityAfter(PersonRecord.LastLogin login, NamedPrincipal person) {
    return new Identity(
        person.name(),
        RoleOwner.find(state, login.role()).map(Identity::policies).orElse(ImmutableSortedSet.of()),
        login.groups(),
        Optional.of(
            new Person(
                person.label().orElse(""),
                login.role().principal(),
                /* hasOwnRules= */ true,
                /* mayOperate= */ true)));
  }

  private Optional<Identity> identityOfRole(NamedPrincipal role) {
    return MountTable.get(state, role.method())
        .flatMap(
            mount ->
                RoleOwner.find(
                    state, new TokenSpec.Login(mount.path(), mount.id(), role.localName())));
  }

  private Optional<Identity> identityOfGroup(NamedPrincipal named) {
    return Memberships.groupsIn(state)
        .filter(group -> group.name().equals(named.name()))
        .findFirst()
        .map(group -> new Identity(named.qualifiedName(), group.policies()));
  }
}
