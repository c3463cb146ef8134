// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.joining;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.AccessApi.Kind;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.token.RoleOwner;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns a name from an operator into the one principal that it means, or refuses it (ADR 0094). No
 * kind of principal takes precedence over another. Only a qualified name can introduce a new one: a
 * certificate, or a person who has never signed in. Any method may scan the store.
 */
record NameResolver(Principals principals) {
  private static final int MAX_LISTED = 10;
  private static final Pattern NEXT_QUALIFIED_NAME = Pattern.compile("[,\\s](auth/|app:|group:)");

  /**
   * Resolves a qualified name, or a short name that only one principal has.
   *
   * @throws Fault {@code PRINCIPAL_UNKNOWN} or {@code PRINCIPAL_AMBIGUOUS}
   */
  NamedPrincipal resolve(String given) {
    return parse(given).map(this::resolveQualified).orElseGet(() -> resolveShort(given));
  }

  /** Like {@link #resolve}, but refuses a new principal. */
  NamedPrincipal resolveExisting(String given) {
    return parse(given).map(this::requireExisting).orElseGet(() -> resolveShort(given));
  }

  private NamedPrincipal requireExisting(NamedPrincipal named) {
    if (!principals.exists(named)) {
      throw AccessError.PRINCIPAL_UNKNOWN.fault(
          "There is no %s.%s", named, suggestion(lookalikes(named)));
    }
    return principals.labeled(named);
  }

  /** Like {@link #resolve}, but refuses a person's display name, which they may have chosen. */
  NamedPrincipal resolveConfirmed(String given) {
    NamedPrincipal found = resolve(given);
    if (found.kind() == Kind.PERSON && parse(given).isEmpty()) {
      throw AccessError.PRINCIPAL_AMBIGUOUS.fault(
          "%s is a display name, which somebody else may have taken. It currently means the %s. Confirm that subject with the identity provider.",
          given, found);
    }
    return found;
  }

  /**
   * Resolves a qualified name that the operator has declared to be new. It may exist already, so
   * that a retry succeeds. It may also resemble another name, or somebody could prevent a denial by
   * choosing their display name.
   */
  NamedPrincipal resolveNew(String given) {
    Optional<NamedPrincipal> qualified = parse(given);
    checkArgument(
        qualified.isPresent(),
        "A new principal needs its qualified name: app:%s for an application or a certificate, or auth/METHOD/sub:SUBJECT for a person.",
        given);
    NamedPrincipal named = qualified.orElseThrow();
    if (!principals.exists(named)) {
      requireIntroducible(named);
    }
    return principals.labeled(named);
  }

  /** Resolves the name of an application, which is new unless it exists or resembles something. */
  NamedPrincipal resolveApplication(String given) {
    Optional<NamedPrincipal> qualified = parse(given);
    NamedPrincipal application =
        qualified.orElseGet(
            () -> NamedPrincipal.of(Principal.requireAvailable(given), Optional.empty()));
    checkArgument(
        application.kind() == Kind.APPLICATION && !application.isDelegatedToken(),
        "An application's name must not start with auth/ or group:. People and roles get their tokens from `pawl login`.");
    if (qualified.isPresent() || principals.exists(application)) {
      return resolveQualified(application);
    }
    List<NamedPrincipal> similar = lookalikes(application);
    if (!similar.isEmpty() || looksLikeDisplayName(given)) {
      requireDistinct(application);
      throw AccessError.PRINCIPAL_AMBIGUOUS.fault(
          "There is no application %s, and the name could be mistaken for %s. To create it anyway, name it %s.",
          given, similar.isEmpty() ? "a person's" : join(similar), application.qualifiedName());
    }
    return application;
  }

  /**
   * Tells the operator that a principal is new, and what they may have meant instead. A denial
   * alone does not silence this, so repeating a mistake repeats the notice.
   */
  Optional<String> noticeIfNew(NamedPrincipal principal) {
    if (principals.existsApartFromDenial(principal) || principal.kind() == Kind.ROLE) {
      return Optional.empty();
    }
    String notice =
        principal.kind() == Kind.PERSON
            ? "%s is a new person: no login with this subject is on record. Confirm the subject with the identity provider."
            : "%s is a new application. It covers certificates and tokens with exactly this name, and no person or role.";
    return Optional.of(notice.formatted(principal.name()) + suggestion(lookalikes(principal)));
  }

  private Optional<NamedPrincipal> parse(String given) {
    Optional<NamedPrincipal> qualified = NamedPrincipal.parse(given);
    Principal.requireValid(qualified.map(NamedPrincipal::name).orElse(given));
    if (qualified.filter(it -> isList(given, it) && !principals.exists(it)).isPresent()) {
      throw AccessError.PRINCIPAL_UNKNOWN.fault(
          "%s looks like a list. Repeat the command or the option for each principal.", given);
    }
    return qualified;
  }

  /** A comma alone does not make a list: a subject or a certificate's name may contain one. */
  private boolean isList(String given, NamedPrincipal parsed) {
    if (NEXT_QUALIFIED_NAME.matcher(given).find()) {
      return true;
    }
    int comma = given.indexOf(',');
    if (comma < 0) {
      return false;
    }
    boolean isDistinguishedName = given.contains("=");
    return parsed.kind() == Kind.PERSON
        ? !isDistinguishedName
        : principals.exists(
            new NamedPrincipal(
                parsed.kind(), parsed.name().replaceFirst("(?s),.*", ""), Optional.empty()));
  }

  private NamedPrincipal resolveQualified(NamedPrincipal named) {
    if (principals.exists(named)) {
      return principals.labeled(named);
    }
    requireIntroducible(named);
    requireDistinct(named);
    return named;
  }

  /** Only a person or a certificate can have a name before the cluster knows of it. */
  private void requireIntroducible(NamedPrincipal named) {
    boolean mayBeNew =
        switch (named.kind()) {
          case PERSON -> hasMethodForPeople(named);
          case APPLICATION -> !named.isDelegatedToken();
          case ROLE, GROUP -> false;
        };
    if (!mayBeNew) {
      String problem =
          named.kind() == Kind.PERSON
              ? "No role at %s signs people in.".formatted(named.method())
              : "There is no %s.".formatted(named);
      throw AccessError.PRINCIPAL_UNKNOWN.fault(problem + suggestion(lookalikes(named)));
    }
  }

  /** A name in the wrong case is never resolved, but does make the right one ambiguous. */
  private NamedPrincipal resolveShort(String given) {
    List<NamedPrincipal> matches = search(it -> it.answersTo(given));
    if (matches.size() > 1) {
      throw AccessError.PRINCIPAL_AMBIGUOUS.fault("%s may mean %s.", given, join(matches));
    }
    NamedPrincipal found =
        matches.stream()
            .filter(it -> it.shortNames().anyMatch(given::equals))
            .findFirst()
            .orElseThrow(() -> unknown(given));
    // An old cluster may have such an application, from a command that meant a signed-out person.
    if (found.kind() != Kind.PERSON && looksLikeDisplayName(given)) {
      throw AccessError.PRINCIPAL_AMBIGUOUS.fault(
          "%s may mean the %s, or a person with no login on record, whom you can name as auth/METHOD/sub:SUBJECT.",
          given, found);
    }
    return found;
  }

  private Fault unknown(String given) {
    Optional<Token> token = TokenTable.withAccessor(principals.state(), given);
    if (token.isPresent()) {
      return AccessError.PRINCIPAL_UNKNOWN.fault(
          "%s is a token of the %s. To revoke only that token, run `pawl token revoke %s`.",
          given, NamedPrincipal.of(token.get().identity().name(), Optional.empty()), given);
    }
    List<NamedPrincipal> similar =
        search(
            it ->
                spellings(it)
                    .anyMatch(
                        name -> Spelling.isClose(name, given) || Spelling.contains(name, given)));
    return AccessError.PRINCIPAL_UNKNOWN.fault(
        "No person, application, role or group is called %s.%s", given, suggestion(similar));
  }

  /** Refuses a new principal that is almost certainly a mistake, even with a qualified name. */
  private void requireDistinct(NamedPrincipal added) {
    List<NamedPrincipal> twins = search(existing -> isTwin(added, existing));
    if (!twins.isEmpty()) {
      throw AccessError.PRINCIPAL_AMBIGUOUS.fault(
          "There is no %s, and a new one would be mistaken for %s.", added, join(twins));
    }
  }

  /** An application may share a group's name or a user name, but not a name as listings show it. */
  private static boolean isTwin(NamedPrincipal added, NamedPrincipal existing) {
    Stream<String> taken;
    if (added.kind() == Kind.PERSON) {
      taken =
          existing.kind() == Kind.PERSON && existing.method().equals(added.method())
              ? spellings(existing)
              : Stream.empty();
    } else {
      taken = existing.kind() == Kind.GROUP ? Stream.empty() : existing.shortNames().limit(1);
    }
    return taken.anyMatch(name -> Spelling.isVariant(name, chosenPart(added)));
  }

  private List<NamedPrincipal> lookalikes(NamedPrincipal missing) {
    return search(it -> looksLike(missing, it));
  }

  private static boolean looksLike(NamedPrincipal missing, NamedPrincipal existing) {
    return !existing.qualifiedName().equals(missing.qualifiedName())
        && spellings(existing).anyMatch(name -> Spelling.isClose(name, chosenPart(missing)));
  }

  private static Stream<String> spellings(NamedPrincipal principal) {
    return Stream.concat(principal.shortNames(), Stream.of(chosenPart(principal)));
  }

  /** A name without what qualifies it, such as a person's subject. */
  private static String chosenPart(NamedPrincipal principal) {
    return switch (principal.kind()) {
      case PERSON -> subjectOf(principal.name());
      case ROLE -> principal.localName();
      case APPLICATION, GROUP -> principal.name();
    };
  }

  private static String subjectOf(String person) {
    return person.substring(person.indexOf(':') + 1);
  }

  private boolean looksLikeDisplayName(String name) {
    return methodsForPeople().map(Person::displayPrefix).anyMatch(name::startsWith);
  }

  private boolean hasMethodForPeople(NamedPrincipal person) {
    return methodsForPeople().anyMatch(person.method()::equals);
  }

  private Stream<String> methodsForPeople() {
    State state = principals.state();
    return RoleOwner.all(state)
        .filter(role -> RoleOwner.isForPeople(state, role))
        .map(TokenSpec.Login::mountPath);
  }

  private List<NamedPrincipal> search(Predicate<NamedPrincipal> filter) {
    return principals.all().filter(filter).distinct().limit(MAX_LISTED + 1).toList();
  }

  private static String suggestion(List<NamedPrincipal> similar) {
    return similar.isEmpty() ? "" : " Did you mean %s?".formatted(join(similar));
  }

  static String join(List<NamedPrincipal> found) {
    return found.stream().limit(MAX_LISTED).map(it -> "the " + it).collect(joining(" or "))
        + (found.size() > MAX_LISTED ? " or others" : "");
  }
}
