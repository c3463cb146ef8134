// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.secrets.api.AccessApi.Kind;
import io.pawl.secrets.server.state.mount.TokenMount;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A person, an application, a role or a group, and the names by which an operator can refer to it.
 *
 * @param name the principal, or the name of a group
 * @param label a person's or a token's display name, or a group's alias. It need not be unique
 */
public record NamedPrincipal(Kind kind, String name, Optional<String> label) {
  /** The form of a principal tells its kind. */
  public static NamedPrincipal of(String principal, Optional<String> label) {
    if (Person.methodOf(principal).isPresent()) {
      return new NamedPrincipal(Kind.PERSON, principal, label);
    }
    boolean isRole =
        principal.startsWith(Principal.ASSIGNED) && !principal.startsWith(TokenMount.PATH);
    return new NamedPrincipal(isRole ? Kind.ROLE : Kind.APPLICATION, principal, label);
  }

  /** Parses a {@linkplain #qualifiedName qualified name}. Empty for any other name. */
  public static Optional<NamedPrincipal> parse(String text) {
    checkArgument(
        !text.startsWith(PolicyName.OWN),
        "principal:NAME names a policy. Name an application as app:NAME.");
    if (text.startsWith(Kind.GROUP.prefix())) {
      String group = text.substring(Kind.GROUP.prefix().length());
      return Optional.of(new NamedPrincipal(Kind.GROUP, group, Optional.empty()));
    }
    if (text.startsWith(Kind.APPLICATION.prefix())) {
      String application = text.substring(Kind.APPLICATION.prefix().length());
      return Optional.of(of(Principal.requireAvailable(application), Optional.empty()));
    }
    return text.startsWith(Principal.ASSIGNED)
        ? Optional.of(of(Person.canonical(text), Optional.empty()))
        : Optional.empty();
  }

  /** The name that never means anything else. */
  public String qualifiedName() {
    return kind.qualify(name);
  }

  /** Whether a name is its qualified name, or one of its short names in any case. */
  public boolean answersTo(String text) {
    return parse(text)
        .map(other -> other.qualifiedName().equals(qualifiedName()))
        .orElseGet(() -> shortNames().anyMatch(text::equalsIgnoreCase));
  }

  /** Whether both are people with one subject, at any login methods. */
  boolean hasSameSubjectAs(NamedPrincipal other) {
    return kind == Kind.PERSON
        && other.kind == Kind.PERSON
        && localName().equals(other.localName());
  }

  /** Whether they have a short name in common, in any case. */
  boolean sharesShortNameWith(NamedPrincipal other) {
    return shortNames().anyMatch(name -> other.shortNames().anyMatch(name::equalsIgnoreCase));
  }

  /** The names that may mean others too, such as {@code oidc-dana} and {@code dana}. */
  Stream<String> shortNames() {
    return switch (kind) {
      case PERSON ->
          label.stream()
              .flatMap(it -> Stream.of(it, withoutPrefix(Person.displayPrefix(name), it)));
      case ROLE -> Stream.of(withoutPrefix(Principal.ASSIGNED, name), localName());
      case APPLICATION, GROUP ->
          Stream.concat(Stream.of(withoutPrefix(TokenMount.PATH, name)), label.stream());
    };
  }

  /** The path of the login method of a person or a role. */
  String method() {
    return name.substring(0, name.lastIndexOf('/') + 1);
  }

  /** What follows the {@link #method}. */
  String localName() {
    return name.substring(method().length());
  }

  /** Whether it is a token that an operator has created through Vault's API. */
  boolean isDelegatedToken() {
    return kind == Kind.APPLICATION && name.startsWith(TokenMount.PATH);
  }

  /** The display name, if it is a person. */
  public Optional<String> person() {
    return label.filter(it -> kind == Kind.PERSON);
  }

  private static String withoutPrefix(String prefix, String text) {
    return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
  }

  @Override
  public String toString() {
    return kind.describe(name, label);
  }
}
