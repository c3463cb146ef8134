// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import com.google.common.collect.Streams;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.server.state.mount.TokenMount;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.token.CredentialOwner;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a denial does not cover. Finding that scans all tokens.
 *
 * @param given the name by which the operator referred to the principal
 */
record DenialGaps(String given, NamedPrincipal denied, State state, long now) {
  private static final int MAX_LISTED = 100;

  /**
   * Describes the working credentials that the principal created, or that have its name or its
   * grants.
   *
   * @param principals all that exist, possibly more than once
   */
  List<String> uncovered(Stream<NamedPrincipal> principals) {
    Stream<String> namesakes =
        principals
            .filter(this::isNamesake)
            .filter(this::isAdmitted)
            .map(DenialGaps::credentialsOf)
            .distinct();
    Stream<String> others =
        state.slices().implementing(CredentialOwner.class).stream()
            .flatMap(slice -> slice.createdBy(state, this::isAmong, now));
    Stream<String> tokens =
        working(
                token ->
                    isAmong(token.spec().creators()) || hasItsName(token) || hasItsGrants(token))
            .map(DenialGaps::describe);
    List<String> found = Streams.concat(namesakes, tokens, others).limit(MAX_LISTED + 1).toList();
    return found.size() <= MAX_LISTED
        ? found
        : Stream.concat(found.stream().limit(MAX_LISTED), Stream.of("and more")).toList();
  }

  /**
   * A group has no credentials, and a delegated token is reported as a token, if it still works.
   */
  private boolean isNamesake(NamedPrincipal other) {
    return other.kind() != AccessApi.Kind.GROUP
        && !other.isDelegatedToken()
        && (denied.hasSameSubjectAs(other) || denied.sharesShortNameWith(other));
  }

  private static String credentialsOf(NamedPrincipal principal) {
    return principal.kind() == AccessApi.Kind.APPLICATION
        ? "any certificates and tokens of the " + principal
        : "logins of the " + principal;
  }

  private boolean isAdmitted(NamedPrincipal principal) {
    return !PolicyTable.isSuspended(state, principal.name());
  }

  /**
   * Points out the working tokens of which the cluster cannot tell whether they are the
   * principal's.
   *
   * @param isOperator whether its certificate would be an operator's
   */
  List<String> warnings(boolean isOperator) {
    List<String> warnings = new ArrayList<>();
    Optional<String> method = Person.methodOf(denied.name());
    if (method.isPresent()) {
      warn(token -> isOfRoleAt(method.get(), token), "who signed in", warnings);
    } else if (isOperator || TokenTable.all(state).anyMatch(this::isItsRootToken)) {
      warn(DenialGaps::lacksCreator, "who created it", warnings);
    }
    return warnings;
  }

  private void warn(Predicate<Token> isSuspect, String missing, List<String> warnings) {
    working(isSuspect.and(token -> !hasItsName(token)))
        .findFirst()
        .map(
            token ->
                "The %s does not record %s, and others may not either. Review `pawl token list`."
                    .formatted(describe(token), missing))
        .ifPresent(warnings::add);
  }

  private Stream<Token> working(Predicate<Token> filter) {
    return TokenTable.all(state)
        .filter(filter)
        .filter(
            token ->
                TokenTable.isUsable(state, token, now) && !token.identity().isSuspendedIn(state));
  }

  /** An old record names a person without their role, so they may have used any of the method's. */
  private boolean isAmong(List<String> creators) {
    List<String> ofMethod =
        creators.stream().filter(creator -> creator.startsWith(denied.method())).toList();
    boolean lacksRole =
        !ofMethod.isEmpty()
            && ofMethod.stream().allMatch(creator -> Person.methodOf(creator).isPresent());
    return creators.contains(denied.name()) || (denied.kind() == AccessApi.Kind.ROLE && lacksRole);
  }

  private boolean hasItsGrants(Token token) {
    return token.identity().policies().contains(PolicyName.ownedBy(denied.name()));
  }

  /**
   * Another person's token counts if they have the same subject, or had the given name when they
   * signed in. Any other token with one of the principal's labels may be its own.
   */
  private boolean hasItsName(Token token) {
    String principal = token.identity().name();
    Optional<Person> person = token.identity().person();
    if (person.isPresent()) {
      NamedPrincipal other = NamedPrincipal.of(principal, person.map(Person::displayName));
      return other.localName().equals(denied.localName()) || other.answersTo(given);
    }
    Stream<String> names =
        denied.kind() == AccessApi.Kind.PERSON
            ? denied.shortNames()
            : Stream.of(given, denied.name());
    return names.anyMatch(name -> standsFor(name, token.spec().displayName(), principal));
  }

  private static boolean standsFor(String name, String label, String principal) {
    return label.equals(name)
        || (principal.startsWith(Principal.ASSIGNED)
            && simplify(label).equalsIgnoreCase(simplify(Person.displayPrefix(principal) + name)));
  }

  /** Vault's API replaces punctuation in the display name of a token. */
  private static String simplify(String label) {
    return label.replaceAll("\\p{Punct}", "-");
  }

  private boolean isItsRootToken(Token token) {
    return token.identity().name().equals(denied.name())
        && token.identity().policies().contains(PolicyName.ROOT);
  }

  private static boolean isOfRoleAt(String method, Token token) {
    return token.identity().person().isEmpty() && token.identity().name().startsWith(method);
  }

  /** Only operators issue tokens under other names, and never under that of a role or a person. */
  private static boolean lacksCreator(Token token) {
    String principal = token.identity().name();
    return token.spec().creators().isEmpty()
        && (!principal.startsWith(Principal.ASSIGNED) || principal.startsWith(TokenMount.PATH));
  }

  private static String describe(Token token) {
    return "token %s of %s"
        .formatted(
            token.accessor(),
            AccessApi.describe(
                token.identity().name(),
                Optional.of(token.spec().displayName())
                    .filter(it -> !it.equals(token.identity().name()))));
  }
}
