// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static java.util.stream.Collectors.toSet;

import io.pawl.domain.machine.State;
import io.pawl.secrets.api.AccessApi.Kind;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Explains a principal's capabilities on a path.
 *
 * @param matches in order of precedence. Only the first one counts
 * @param notes say which credential this describes, and which others get a different answer
 */
public record Explanation(
    NamedPrincipal principal,
    Set<PolicyName> policies,
    List<Memberships.Grant> groups,
    boolean isDenied,
    List<Acl.Match> matches,
    List<String> notes) {
  private static final int MAX_LISTED_TOKENS = 5;

  /**
   * Explains the access to a path, or to its listing if the path ends with a slash.
   *
   * @param name that of a principal, or the accessor of a token
   */
  public static Operation<Explanation> of(String name, String path) {
    return Operation.read(
            "access.explain",
            Permission.OPERATOR,
            context ->
                context.blocking(
                    () -> explain(name, path, Principals.of(context), context.time().earliest())))
        .withResources(name, path);
  }

  private static Explanation explain(String name, String path, Principals principals, long now) {
    State state = principals.state();
    Optional<Token> named = TokenTable.withAccessor(state, name);
    if (named.isPresent()) {
      Token token = TokenRef.requireUsable(named, state, now);
      NamedPrincipal owner =
          principals.labeled(NamedPrincipal.of(token.identity().name(), Optional.empty()));
      return explain(
          owner,
          token.identity(),
          path,
          state,
          List.of("This describes only the token %s.".formatted(name)));
    }

    NameResolver resolver = new NameResolver(principals);
    NamedPrincipal principal = resolver.resolve(name);
    Optional<Token> token = typicalToken(principal, principals, now);
    Identity identity = token.map(Token::identity).orElseGet(() -> principals.identity(principal));
    List<String> notes = new ArrayList<>();
    resolver.noticeIfNew(principal).ifPresent(notes::add);
    notes.add(
        token
            .map(it -> "This describes its token %s.".formatted(it.accessor()))
            .orElseGet(() -> basis(principal, principals, now)));

    Set<Capability> answer = capabilities(identity, path, state);
    List<String> others = new ArrayList<>();
    if (Principal.isAvailable(principal.name())
        && !capabilities(principals.identity(principal), path, state).equals(answer)) {
      others.add("a certificate with its name");
    }
    principals
        .tokens(principal, now)
        .filter(other -> !capabilities(other.identity(), path, state).equals(answer))
        .limit(MAX_LISTED_TOKENS)
        .forEach(other -> others.add("token " + other.accessor()));
    if (!others.isEmpty()) {
      notes.add(
          "The answer differs for at least these credentials: %s. To explain a token, pass its ID."
              .formatted(String.join(", ", others)));
    }
    return explain(principal, identity, path, state, notes);
  }

  private static Explanation explain(
      NamedPrincipal principal, Identity identity, String path, State state, List<String> notes) {
    Acl acl = identity.acl(state);
    Capability capability = path.endsWith("/") ? Capability.LIST : Capability.READ;
    return new Explanation(
        principal,
        identity.directPolicies(),
        identity.groups(state),
        acl.isSuspended(),
        acl.matches(path, capability).toList(),
        notes);
  }

  /** The newest token of an application, which may have no certificate. Child tokens come last. */
  private static Optional<Token> typicalToken(
      NamedPrincipal principal, Principals principals, long now) {
    if (principal.kind() != Kind.APPLICATION || principals.isOperatorCertificate(principal)) {
      return Optional.empty();
    }
    return principals
        .tokens(principal, now)
        .max(
            Comparator.comparing((Token token) -> token.parent().isEmpty())
                .thenComparingLong(Token::createdAt));
  }

  private static String basis(NamedPrincipal principal, Principals principals, long now) {
    return switch (principal.kind()) {
      case PERSON -> {
        String status =
            principals.tokens(principal, now).findAny().isPresent() ? "" : "They are signed out. ";
        yield status
            + principals
                .lastLogin(principal)
                .map(
                    login ->
                        "This assumes the role %s and the groups of their last login, at %s."
                            .formatted(
                                login.role().principal(), Instant.ofEpochSecond(login.at() / 1000)))
                .orElse(
                    "No login of theirs is on record, so this omits what a role or a group would add.");
      }
      case APPLICATION ->
          principal.isDelegatedToken()
              ? "It has no valid token."
              : "This describes a certificate with its name.";
      case ROLE ->
          "This describes a new login, without what a person's groups and grants would add.";
      case GROUP -> "This describes only the group's policies. Its people may have others.";
    };
  }

  private static Set<Capability> capabilities(Identity identity, String path, State state) {
    Predicate<Permission> permits = identity.permissions(state);
    return Stream.of(Capability.values())
        .filter(capability -> permits.test(Permission.on(path, capability)))
        .collect(toSet());
  }
}
