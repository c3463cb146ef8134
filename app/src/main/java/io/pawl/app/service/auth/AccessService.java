// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.auth;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.stream.Collectors.toSet;

import com.google.common.base.Ascii;
import io.pawl.app.pipeline.Context;
import io.pawl.app.pipeline.Operation;
import io.pawl.domain.Command;
import io.pawl.domain.Page;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Done;
import io.pawl.domain.State;
import io.pawl.domain.access.Acl;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Identity;
import io.pawl.domain.access.PathPattern;
import io.pawl.domain.access.Permission;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.Principal;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.mount.Level;
import io.pawl.domain.mount.Mount;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The shorthand for a principal's own policy, and explanations of access decisions. */
public final class AccessService {
  /**
   * Why an identity has the capabilities on a path that it has.
   *
   * @param matches in order of precedence. Only the first one counts
   */
  public record Explanation(Identity identity, boolean isSuspended, List<Acl.Match> matches) {}

  /** Lists the own policies of the principals that follow {@code after}. */
  public Operation<Page<Policy>> list(String after) {
    String cursor = PolicyName.ownedBy(after).value();
    return Operation.read(
            "access.list",
            Permission.OPERATOR,
            context ->
                context.blocking(() -> context.state().policies().list(PolicyName.OWN, cursor)))
        .evenIfAuditFails();
  }

  /** Adds the rules for a level of access to the values under a prefix. */
  public Operation<Done> allow(String principal, Level level, Mount mount, String prefix) {
    checkArgument(
        Principal.isAvailable(principal),
        "This principal has no policy of its own. Change the policies of its role or token instead.");
    List<Rule> added = level.rules(mount, prefix);
    return edit(
            "access.allow",
            principal,
            rules -> {
              checkArgument(
                  !rules.contains(Policy.DENY_ALL),
                  "%s is denied, so no rule would count. First run `pawl allow %s`.",
                  principal,
                  principal);
              return Stream.concat(rules.stream(), added.stream()).distinct().toList();
            })
        .withResources(principal, level.toString(), mount.path() + prefix);
  }

  /** Removes the rules that {@link #allow} adds for exactly this prefix, which may be empty. */
  public Operation<Done> remove(String principal, Mount mount, String prefix) {
    Set<PathPattern> removed =
        Level.WRITE.rules(mount, prefix).stream().map(Rule::pattern).collect(toSet());
    return edit(
            "access.remove",
            principal,
            rules -> {
              List<Rule> kept =
                  rules.stream().filter(rule -> !removed.contains(rule.pattern())).toList();
              if (kept.size() == rules.size()) {
                throw new Fault(
                    Sentinel.RULE_UNKNOWN,
                    "%s has no rule for prefix '%s'.".formatted(principal, prefix));
              }
              return kept;
            })
        .withResources(principal, mount.path() + prefix)
        .evenIfAuditFails();
  }

  /**
   * Suspends a principal, and removes its own rules. Its credentials stay valid, but permit
   * nothing.
   */
  public Operation<Done> deny(String principal) {
    String role = principal.substring(principal.lastIndexOf('/') + 1);
    checkArgument(
        !principal.startsWith(Principal.ASSIGNED) || role.equals(Ascii.toLowerCase(role)),
        "No principal has this name. Write the name of the role in lower case.");
    Command suspension = replace(PolicyName.ownedBy(principal), List.of(Policy.DENY_ALL));
    return Operation.write(
            "access.deny",
            Permission.OPERATOR,
            context -> {
              checkArgument(
                  !principal.equals(context.principal().name()),
                  "%s would lock itself out. Ask another operator.",
                  principal);
              return context.propose(suspension).thenApply(Result::orThrow);
            })
        .withResources(principal)
        .evenIfAuditFails();
  }

  /** Lifts a suspension. */
  public Operation<Done> restore(String principal) {
    return edit(
            "access.restore",
            principal,
            rules -> rules.stream().filter(rule -> !rule.equals(Policy.DENY_ALL)).toList())
        .withResources(principal);
  }

  /** No concurrent change is lost, because it would invalidate the proposal's guard. */
  private static Operation<Done> edit(
      String operation, String principal, UnaryOperator<List<Rule>> edit) {
    PolicyName name = PolicyName.ownedBy(principal);
    return Operation.readThenWrite(
        operation,
        Permission.OPERATOR,
        context -> {
          List<Rule> rules =
              context.state().policies().get(name).map(Policy::rules).orElse(List.of());
          // Checked second: the rules just read may be those that an earlier attempt stored.
          return context
              .earlierResult()
              .map(CompletableFuture::completedFuture)
              .orElseGet(() -> context.propose(replace(name, edit.apply(rules))))
              .thenApply(Result::orThrow);
        });
  }

  private static Command replace(PolicyName name, List<Rule> rules) {
    return rules.isEmpty()
        ? new Command.DeletePolicy(name)
        : new Command.PutPolicy(Policy.of(name, rules));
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

  private static CompletableFuture<Identity> identify(String principal, Context context) {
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
        context
            .state()
            .mounts()
            .get(path)
            .orElseThrow(
                () ->
                    new Fault(
                        Sentinel.MOUNT_UNKNOWN,
                        "No login method is enabled at %s.".formatted(path)));
    RoleName name = RoleName.parse(principal.substring(nameStart));
    return RoleService.existing(mount, name, context.state()).identity(mount);
  }

  private static Explanation explain(Identity identity, String path, State state) {
    Acl acl = identity.acl(state.policies()::get);
    Capability capability = path.endsWith("/") ? Capability.LIST : Capability.READ;
    return new Explanation(identity, acl.isSuspended(), acl.matches(path, capability).toList());
  }
}
