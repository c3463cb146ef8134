// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Ascii;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.api.error.LoginError;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.pipeline.Operation.Decided;
import io.pawl.app.server.service.access.NamedPrincipal.Unknown;
import io.pawl.app.server.state.mount.Mount;
import io.pawl.app.server.state.mount.MountTable;
import io.pawl.app.server.state.policy.Acl;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Identity;
import io.pawl.app.server.state.policy.Memberships;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.app.server.state.policy.Person;
import io.pawl.app.server.state.policy.Policy;
import io.pawl.app.server.state.policy.PolicyChange;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.policy.PolicyTable;
import io.pawl.app.server.state.policy.Principal;
import io.pawl.app.server.state.policy.Rule;
import io.pawl.app.server.state.token.RoleOwner;
import io.pawl.app.server.state.token.Token;
import io.pawl.app.server.state.token.TokenSpec;
import io.pawl.app.server.state.token.TokenTable;
import io.pawl.domain.log.Result.Done;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.row.Page;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Lists and changes the principals' own policies, and explains access decisions. */
public final class AccessService {
  /**
   * Explains an identity's capabilities on a path.
   *
   * @param matches in order of precedence. Only the first one counts
   */
  public record Explanation(
      Identity identity,
      List<Memberships.Grant> groups,
      boolean isSuspended,
      List<Acl.Match> matches) {}

  /**
   * A change to a principal's own policy.
   *
   * @param uncovered after a denial, the credentials that may be the principal's and still work
   */
  public record Changed(
      Done write, NamedPrincipal principal, List<String> uncovered, List<String> warnings) {}

  /** Lists the own policies of the principals that follow {@code after}. */
  public Operation<Page<Policy>> list(String after) {
    String cursor = PolicyName.ownedBy(after).value();
    return Operation.read(
            "access.list",
            Permission.OPERATOR,
            context ->
                context.blocking(() -> PolicyTable.list(context.state(), PolicyName.OWN, cursor)))
        .evenIfAuditFails();
  }

  /**
   * Suspends a principal, and removes its own rules. Its credentials stay valid, but permit
   * nothing.
   *
   * @param evenIfUnknown whether to accept a name that the cluster has no record of. It may be a
   *     mistake, or the name in a certificate
   */
  public Operation<Changed> deny(String name, boolean evenIfUnknown) {
    Unknown unknown = evenIfUnknown ? Unknown.IS_PRINCIPAL : Unknown.MAY_BE_PERSON;
    return Operation.readThenWrite(
            "access.deny",
            Permission.OPERATOR,
            context ->
                NamedPrincipal.resolve(requireWellFormed(name), unknown, context)
                    .thenCompose(principal -> deny(name, principal, evenIfUnknown, context)))
        .withResources(name)
        .evenIfAuditFails();
  }

  private static CompletableFuture<Changed> deny(
      String name, NamedPrincipal principal, boolean evenIfUnknown, Context.Write context) {
    requireOther(principal.name(), context);
    if (!evenIfUnknown && !principal.isKnown()) {
      return context
          .blocking(
              () ->
                  new UnknownPrincipal(principal.name())
                      .refusal(context.unguardedState(), context.time().earliest()))
          .thenCompose(CompletableFuture::failedFuture);
    }
    // The barrier lets the search see every token that was created before the denial.
    return context
        .proposeOrFail(replace(principal, List.of(Policy.DENY_ALL)))
        .thenCompose(
            done ->
                context.barrier().thenCompose(current -> findGaps(done, name, principal, context)));
  }

  private static CompletableFuture<Changed> findGaps(
      Done denial, String name, NamedPrincipal principal, Context.Read context) {
    DenialGaps gaps =
        new DenialGaps(name, principal, context.unguardedState(), context.time().earliest());
    boolean isOperator = context.isOperatorCertificate(principal.name());
    return context.blocking(
        () -> new Changed(denial, principal, gaps.uncovered(), gaps.warnings(isOperator)));
  }

  /** The command that suspends a principal, which is not a display name. It is never refused. */
  public static Command suspension(String name) {
    String principal = Person.literal(requireWellFormed(name));
    return new PolicyChange.Put(
        Policy.ownedBy(principal, Optional.empty(), List.of(Policy.DENY_ALL)));
  }

  private static String requireWellFormed(String name) {
    String role = name.substring(name.lastIndexOf('/') + 1);
    checkArgument(
        !name.startsWith(Principal.ASSIGNED)
            || Person.methodOf(name).isPresent()
            || role.equals(Ascii.toLowerCase(role)),
        "No principal has this name. Write the name of the role in lower case.");
    return name;
  }

  /** Keeps a caller from suspending itself. */
  public static void requireOther(String name, Context.Read context) {
    checkArgument(
        context.identity().stream()
            .noneMatch(caller -> caller.principals().contains(Person.literal(name))),
        "%s would lock itself out. Ask another operator.",
        context.principal().name());
  }

  /** Lifts a suspension. */
  public Operation<Changed> restore(String name) {
    return editOwnPolicy(
            "access.restore",
            name,
            /* isGrant= */ false,
            rules -> rules.stream().filter(rule -> !rule.equals(Policy.DENY_ALL)).toList())
        .withResources(name);
  }

  /**
   * Edits a principal's own policy. The proposal's guard prevents lost updates.
   *
   * @param isGrant whether the edit adds rules
   */
  public static Operation<Changed> editOwnPolicy(
      String operation, String name, boolean isGrant, UnaryOperator<List<Rule>> edit) {
    Unknown unknown = isGrant ? Unknown.MAY_BE_GRANTEE : Unknown.MAY_BE_PERSON;
    return Operation.readThenWrite(
        operation,
        Permission.OPERATOR,
        context ->
            NamedPrincipal.resolve(name, unknown, context)
                .thenCompose(principal -> edit(principal, isGrant, edit, context)));
  }

  private static CompletableFuture<Changed> edit(
      NamedPrincipal principal,
      boolean isGrant,
      UnaryOperator<List<Rule>> edit,
      Context.Write context) {
    if (isGrant) {
      requireGrantee(principal, context);
    }
    PolicyName policy = PolicyName.ownedBy(principal.name());
    return Operation.modify(
            context,
            current -> {
              List<Rule> rules =
                  PolicyTable.get(current.state(), policy).map(Policy::rules).orElse(List.of());
              return completedFuture(replace(principal, edit.apply(rules)));
            })
        .thenApply(Decided::orThrow)
        .thenCompose(
            done ->
                context.blocking(
                    () ->
                        new Changed(
                            done,
                            principal,
                            List.of(),
                            warnings(principal, isGrant, context.unguardedState()))));
  }

  private static void requireGrantee(NamedPrincipal principal, Context context) {
    checkArgument(
        Person.methodOf(principal.name())
            .map(path -> MountTable.get(context.state(), path).isPresent())
            .orElse(Principal.isAvailable(principal.name())),
        "This principal has no policy of its own. Change the policies of its role or token instead.");
  }

  private static List<String> warnings(NamedPrincipal principal, boolean isGrant, State state) {
    if (principal.isKnown()) {
      return List.of();
    }
    if (!isGrant) {
      return List.of(
          "Nothing has changed, because no rule, token or role has the principal %s. `pawl access list` shows who is denied."
              .formatted(principal));
    }
    return principal.looksLikeDisplayName(state)
        ? List.of(
            "No person with a token or a rule is called %s, so this concerns only a certificate or a token of that name. Name a person by their principal, auth/METHOD/sub:SUBJECT."
                .formatted(principal))
        : List.of();
  }

  /** Why a new token with these policies may permit less than its creator expects. */
  public static List<String> warningsAbout(
      String principal, Set<PolicyName> policies, Context context) {
    State state = context.unguardedState();
    List<String> warnings = new ArrayList<>(new Warnings().ifUnknown(policies, state).toList());
    if (PolicyTable.isSuspended(state, principal)) {
      warnings.add(
          "%1$s is denied, so the token permits nothing until `pawl allow %1$s`."
              .formatted(principal));
    }
    return warnings;
  }

  private static Command replace(NamedPrincipal principal, List<Rule> rules) {
    return rules.isEmpty()
        ? new PolicyChange.Delete(PolicyName.ownedBy(principal.name()))
        : new PolicyChange.Put(Policy.ownedBy(principal.name(), principal.person(), rules));
  }

  /**
   * Explains a principal's access to a path, or to its listing if the path ends with a slash.
   *
   * @param name the accessor of a token, a role such as {@code auth/approle/billing}, a person, or
   *     else the name in a certificate
   */
  public Operation<Explanation> explain(String name, String path) {
    return Operation.read(
            "access.explain",
            Permission.OPERATOR,
            context ->
                identify(name, context)
                    .thenApply(identity -> explain(identity, path, context.state())))
        .withResources(name, path);
  }

  private static CompletableFuture<Identity> identify(String name, Context.Read context) {
    // A token that an operator delegated is a principal whose name ends with its accessor.
    String accessor =
        name.startsWith(TokenService.PATH) ? name.substring(TokenService.PATH.length()) : name;
    if (Token.isAccessor(accessor)) {
      return TokenService.findValid(new TokenRef.ByAccessor(accessor), context)
          .thenApply(Token::identity);
    }
    return NamedPrincipal.resolve(name, Unknown.MAY_BE_PERSON, context)
        .thenCompose(principal -> identityOf(principal, context));
  }

  private static CompletableFuture<Identity> identityOf(
      NamedPrincipal principal, Context.Read context) {
    String name = principal.name();
    if (Person.methodOf(name).isPresent()) {
      return context.blocking(() -> identityOfPerson(principal, context.state(), context.now()));
    }
    return completedFuture(
        name.startsWith(Principal.ASSIGNED)
            ? identityOfRole(name, context)
            : context.identityOfCertificate(name));
  }

  /** Only a login shows a person's role and groups, so this describes the latest valid one. */
  private static Identity identityOfPerson(NamedPrincipal person, State state, long now) {
    return TokenTable.all(state)
        .filter(token -> token.identity().name().equals(person.name()))
        .filter(
            token -> token.spec().login().isPresent() && TokenService.isUsable(token, state, now))
        .max(Comparator.comparingLong(Token::createdAt))
        .orElseThrow(
            () ->
                AccessError.TOKEN_NOT_FOUND.fault(
                    "%s is not signed in, so their groups are unknown. `pawl access list` shows their own rules.",
                    person))
        .identity();
  }

  private static Identity identityOfRole(String principal, Context context) {
    int nameStart = principal.lastIndexOf('/') + 1;
    String path = principal.substring(0, nameStart);
    Mount mount =
        MountTable.get(context.state(), path)
            .orElseThrow(
                () -> AccessError.MOUNT_UNKNOWN.fault("No login method is enabled at %s.", path));
    String name = Ascii.toLowerCase(principal.substring(nameStart));
    return RoleOwner.find(context.state(), new TokenSpec.Login(path, mount.id(), name))
        .orElseThrow(() -> LoginError.ROLE_UNKNOWN.fault("%s has no role %s.", path, name));
  }

  private static Explanation explain(Identity identity, String path, State state) {
    Acl acl = identity.acl(state);
    Capability capability = path.endsWith("/") ? Capability.LIST : Capability.READ;
    return new Explanation(
        identity,
        identity.groups(state),
        acl.isSuspended(),
        acl.matches(path, capability).toList());
  }
}
