// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import io.pawl.app.api.AccessApi;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.state.mount.MountTable;
import io.pawl.app.server.state.policy.Person;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.policy.PolicyTable;
import io.pawl.app.server.state.policy.Principal;
import io.pawl.app.server.state.token.RoleOwner;
import io.pawl.app.server.state.token.Token;
import io.pawl.app.server.state.token.TokenSpec;
import io.pawl.app.server.state.token.TokenTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.State;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The principal that an operator means by a name (ADR 0094). People may choose their display names,
 * so one never takes precedence over a principal, and one that could mean two is refused.
 *
 * @param person the display name, if the principal is a person and the cluster remembers one
 * @param isKnown whether the cluster has any record of the principal
 */
public record NamedPrincipal(String name, Optional<String> person, boolean isKnown) {
  private static final int MAX_LISTED = 10;

  /** How to read a name that no principal has. It may be that of a client certificate. */
  enum Unknown {
    /** It may be a person's display name, with or without the prefix of the login method. */
    MAY_BE_PERSON,
    /**
     * Requires the prefix, so that a person's choice of name cannot divert a certificate's grant.
     */
    MAY_BE_GRANTEE,
    IS_PRINCIPAL
  }

  /**
   * Resolves a principal, a display name, or {@code principal:NAME}, which is never the latter. The
   * lookups are unguarded, so that a principal cannot stall its denial by editing its role.
   *
   * @throws Fault {@code PRINCIPAL_AMBIGUOUS}
   */
  static CompletableFuture<NamedPrincipal> resolve(
      String given, Unknown unknown, Context.Read context) {
    State state = context.unguardedState();
    String name = Person.literal(given);
    checkArgument(!name.isEmpty(), "The name of a principal must not be empty.");
    NamedPrincipal literal = new NamedPrincipal(name, Optional.empty(), isKnown(name, context));
    return context
        .blocking(
            () ->
                Person.mayBeDisplayName(given)
                    ? literal.orPerson(unknown, state)
                    : literal.withDisplayName(state))
        .thenApply(
            found -> {
              if (!found.name.equals(given)) {
                context.resolved(found.name);
              }
              return found;
            });
  }

  /**
   * Refuses a name that seems to be a person's. A backup may be older than their first login, so it
   * cannot tell who is meant. Scans the store.
   *
   * @throws Fault {@code PRINCIPAL_AMBIGUOUS}
   */
  public static void requireNoDisplayName(String given, State backup) {
    if (Person.mayBeDisplayName(given)
        && (new NamedPrincipal(given, Optional.empty(), false).looksLikeDisplayName(backup)
            || people(backup).anyMatch(it -> Person.answersTo(given, it.name, it.person)))) {
      throw AccessError.PRINCIPAL_AMBIGUOUS.fault(
          "%s may be a display name. Name a person as auth/METHOD/sub:SUBJECT, which the audit log shows, and a certificate or a token as %s%s.",
          given, PolicyName.OWN, given);
    }
  }

  private static boolean isKnown(String principal, Context.Read context) {
    State state = context.unguardedState();
    if (TokenTable.hasAny(state, principal)
        || PolicyTable.get(state, PolicyName.ownedBy(principal)).isPresent()) {
      return true;
    }
    return principal.startsWith(Principal.ASSIGNED)
        ? Person.methodOf(principal).isEmpty() && isRole(principal, state)
        : context.isOperatorCertificate(principal);
  }

  private static boolean isRole(String principal, State state) {
    int nameStart = principal.lastIndexOf('/') + 1;
    return MountTable.get(state, principal.substring(0, nameStart))
        .map(mount -> new TokenSpec.Login(mount.path(), mount.id(), principal.substring(nameStart)))
        .flatMap(role -> RoleOwner.find(state, role))
        .isPresent();
  }

  private NamedPrincipal orPerson(Unknown unknown, State state) {
    boolean isCandidate = isKnown || unknown == Unknown.IS_PRINCIPAL;
    SortedMap<String, NamedPrincipal> people = new TreeMap<>();
    if (!isCandidate || looksLikeDisplayName(state)) {
      people(state)
          .filter(
              it ->
                  isCandidate ? it.isDisplayedAs(name) : Person.answersTo(name, it.name, it.person))
          .forEach(it -> people.putIfAbsent(it.name, it));
    }
    if (people.isEmpty()) {
      return this;
    }
    NamedPrincipal first = people.values().iterator().next();
    boolean mayBeLiteral =
        isCandidate || (unknown == Unknown.MAY_BE_GRANTEE && !first.isDisplayedAs(name));
    if (people.size() == 1 && !mayBeLiteral) {
      return first;
    }
    throw AccessError.PRINCIPAL_AMBIGUOUS.fault(
        "%s may mean %s, or %s%s for a certificate or a token of that name.",
        name,
        Joiner.on(", ").join(Iterables.limit(people.values(), MAX_LISTED)),
        PolicyName.OWN,
        name);
  }

  private NamedPrincipal withDisplayName(State state) {
    return Person.methodOf(name).isEmpty()
        ? this
        : people(state).filter(it -> it.name.equals(name)).findFirst().orElse(this);
  }

  /** The people who have rules or tokens, once for each. Nothing else is stored about a person. */
  private static Stream<NamedPrincipal> people(State state) {
    Stream<NamedPrincipal> withRules =
        PolicyTable.owned(state, Principal.ASSIGNED)
            .map(
                policy ->
                    new NamedPrincipal(policy.name().owner(), policy.ownerDisplayName(), true));
    Stream<NamedPrincipal> withTokens =
        TokenTable.all(state)
            .map(Token::identity)
            .map(it -> new NamedPrincipal(it.name(), it.person().map(Person::displayName), true));
    return Stream.concat(withRules, withTokens)
        .filter(it -> it.person.isPresent() && Person.methodOf(it.name).isPresent());
  }

  /** Whether the name starts like the display names of a login method. Scans the store. */
  boolean looksLikeDisplayName(State state) {
    return MountTable.all(state).stream()
        .filter(mount -> mount.type().isLoginMethod())
        .map(mount -> Person.displayPrefix(mount.path()))
        .anyMatch(
            prefix -> name.regionMatches(/* ignoreCase= */ true, 0, prefix, 0, prefix.length()));
  }

  private boolean isDisplayedAs(String displayName) {
    return person.filter(it -> Ascii.equalsIgnoreCase(it, displayName)).isPresent();
  }

  @Override
  public String toString() {
    return AccessApi.describe(name, person);
  }
}
