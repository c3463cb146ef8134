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
import io.pawl.app.server.state.mount.Mount;
import io.pawl.app.server.state.mount.MountTable;
import io.pawl.app.server.state.policy.Acl;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Identity;
import io.pawl.app.server.state.policy.Memberships;
import io.pawl.app.server.state.policy.Permission;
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
import io.pawl.domain.log.Result;
import io.pawl.domain.log.Result.Done;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.row.Page;
import java.util.List;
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
  public Operation<Done> deny(String principal, boolean evenIfUnknown) {
    Command suspension = suspension(principal);
    return Operation.write(
            "access.deny",
            Permission.OPERATOR,
            context -> {
              requireOther(principal, context);
              return evenIfUnknown || isKnown(principal, context)
                  ? context.propose(suspension).thenApply(Result::orThrow)
                  : refuseUnknown(principal, context);
            })
        .withResources(principal)
        .evenIfAuditFails();
  }

  /** The command that suspends a principal. It is never refused. */
  public static Command suspension(String principal) {
    String role = principal.substring(principal.lastIndexOf('/') + 1);
    checkArgument(
        !principal.startsWith(Principal.ASSIGNED) || role.equals(Ascii.toLowerCase(role)),
        "No principal has this name. Write the name of the role in lower case.");
    return replace(PolicyName.ownedBy(principal), List.of(Policy.DENY_ALL));
  }

  /** Keeps a caller from suspending itself. */
  public static void requireOther(String principal, Context.Read context) {
    checkArgument(
        !principal.equals(context.principal().name()),
        "%s would lock itself out. Ask another operator.",
        principal);
  }

  /**
   * Whether the cluster has any record of a principal. The lookups are unguarded, so that a
   * principal cannot stall its denial by editing its role.
   */
  private static boolean isKnown(String principal, Context.Read context) {
    State state = context.unguardedState();
    if (TokenTable.hasAny(state, principal)
        || PolicyTable.get(state, PolicyName.ownedBy(principal)).isPresent()) {
      return true;
    }
    return principal.startsWith(Principal.ASSIGNED)
        ? isRole(principal, state)
        : context.identityOfCertificate(principal).policies().contains(PolicyName.ROOT);
  }

  private static boolean isRole(String principal, State state) {
    int nameStart = principal.lastIndexOf('/') + 1;
    return MountTable.get(state, principal.substring(0, nameStart))
        .map(mount -> new TokenSpec.Login(mount.path(), mount.id(), principal.substring(nameStart)))
        .flatMap(role -> RoleOwner.find(state, role))
        .isPresent();
  }

  private static CompletableFuture<Done> refuseUnknown(String principal, Context context) {
    return context
        .blocking(
            () -> new UnknownPrincipal(principal).refusal(context.unguardedState(), context.now()))
        .thenCompose(CompletableFuture::failedFuture);
  }

  /** Lifts a suspension. */
  public Operation<Done> restore(String principal) {
    return editOwnPolicy(
            "access.restore",
            principal,
            rules -> rules.stream().filter(rule -> !rule.equals(Policy.DENY_ALL)).toList())
        .withResources(principal);
  }

  /** Edits a principal's own policy. The proposal's guard prevents lost updates. */
  public static Operation<Done> editOwnPolicy(
      String operation, String principal, UnaryOperator<List<Rule>> edit) {
    PolicyName name = PolicyName.ownedBy(principal);
    return Operation.readModifyWrite(
            operation,
            Permission.OPERATOR,
            context -> {
              List<Rule> rules =
                  PolicyTable.get(context.state(), name).map(Policy::rules).orElse(List.of());
              return completedFuture(replace(name, edit.apply(rules)));
            })
        .map(Decided::orThrow);
  }

  private static Command replace(PolicyName name, List<Rule> rules) {
    return rules.isEmpty()
        ? new PolicyChange.Delete(name)
        : new PolicyChange.Put(Policy.of(name, rules));
  }

  /**
   * Explains a principal's access to a path, or to its listing if the path ends with a slash.
   *
   * @param principal the accessor of a token, a role such as {@code auth/approle/billing}, or else
   *     the name in a certificate
   */
  public Operation<Explanation> explain(String principal, String path) {
    return Operation.read(
            "access.explain",
            Permission.OPERATOR,
            context ->
                identify(principal, context)
                    .thenApply(identity -> explain(identity, path, context.state())))
        .withResources(principal, path);
  }

  private static CompletableFuture<Identity> identify(String principal, Context.Read context) {
    // A token that an operator delegated is a principal whose name ends with its accessor.
    String accessor =
        principal.startsWith(TokenService.PATH)
            ? principal.substring(TokenService.PATH.length())
            : principal;
    if (Token.isAccessor(accessor)) {
      return TokenService.findValid(new TokenRef.ByAccessor(accessor), context)
          .thenApply(Token::identity);
    }
    return completedFuture(
        principal.startsWith(Principal.ASSIGNED)
            ? identityOfRole(principal, context)
            : context.identityOfCertificate(principal));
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
