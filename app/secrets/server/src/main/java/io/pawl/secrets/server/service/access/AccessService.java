// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.stream.Collectors.toSet;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.AccessApi.Kind;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ShellWords;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds and removes grants, and denies and readmits principals. Each edits the principal's own
 * policy.
 */
public final class AccessService {
  /**
   * After this many attempts, a denial overwrites concurrent edits, so that they cannot stall it.
   */
  private static final int GUARDED_DENIALS = 3;

  /**
   * A change that has taken effect.
   *
   * @param tokens the number of valid tokens that it affects
   * @param uncovered after a denial, the credentials that may be the principal's and still work
   */
  public record Changed(
      Done write,
      NamedPrincipal principal,
      long tokens,
      List<String> uncovered,
      List<String> warnings) {}

  /** Adds a grant, unless that would take any access away. */
  public Operation<Changed> allow(String name, Grant grant) {
    return editing(
            "access.allow",
            name,
            resolver -> resolver.resolveConfirmed(name),
            (grantee, context) -> grantsOf(grantee, context).add(grant))
        .withResources(name, grant.level().toString(), grant.path());
  }

  /** Removes the grants on exactly this prefix, unless that would add any access. */
  public Operation<Changed> disallow(String name, Mount mount, String prefix) {
    return editing(
            "access.remove",
            name,
            resolver -> resolver.resolve(name),
            (grantee, context) -> grantsOf(grantee, context).remove(mount, prefix))
        .withResources(name, mount.path() + prefix)
        .evenIfAuditFails();
  }

  private static GrantPlanner grantsOf(NamedPrincipal grantee, Context.Read context) {
    return new GrantPlanner(
        grantee,
        rulesOf(grantee, context.state()),
        Principals.of(context),
        context.time().earliest());
  }

  /**
   * Locks an existing principal out. It keeps its grants and its credentials, but they permit
   * nothing.
   */
  public Operation<Changed> deny(String name) {
    return denying(name, resolver -> resolver.resolveExisting(name));
  }

  /** Like {@link #deny}, for a person or an application that the cluster may not know yet. */
  public Operation<Changed> denyNew(String name) {
    return denying(name, resolver -> resolver.resolveNew(name));
  }

  private static Operation<Changed> denying(
      String name, Function<NameResolver, NamedPrincipal> resolve) {
    AtomicInteger attempts = new AtomicInteger();
    Planner denial =
        (principal, context) -> {
          boolean isGuarded = attempts.getAndIncrement() < GUARDED_DENIALS;
          return denial(principal, isGuarded ? context.state() : context.unguardedState(), context);
        };
    return Operation.readThenWrite(
            "access.deny",
            Permission.OPERATOR,
            context ->
                edit(name, resolve, denial, context)
                    .thenCompose(denied -> withGaps(name, denied, context)))
        .withResources(name)
        .evenIfAuditFails();
  }

  /**
   * The commands that deny principals in a backup. Scans the backup.
   *
   * <p>The names must include every other account with a named person's subject. Reporting those
   * afterward would be too late: the cluster serves by then, and may know them only from tokens
   * that it drops.
   *
   * @param names of principals that must exist in the backup
   * @param newNames of principals that need not
   */
  public static List<Command> denialsIn(
      State backup, List<String> names, List<String> newNames, Context.Read context) {
    Principals principals = new Principals(backup, context.operatorCertificates());
    NameResolver resolver = new NameResolver(principals);
    List<NamedPrincipal> denied =
        Stream.concat(
                names.stream().map(name -> resolveInBackup(name, resolver)),
                newNames.stream().map(resolver::resolveNew))
            .distinct()
            .toList();
    Set<String> covered = denied.stream().map(NamedPrincipal::name).collect(toSet());
    for (NamedPrincipal principal : denied) {
      List<NamedPrincipal> missed =
          principals
              .all()
              .filter(principal::hasSameSubjectAs)
              .filter(it -> !covered.contains(it.name()))
              .filter(it -> !PolicyTable.isSuspended(backup, it.name()))
              .distinct()
              .toList();
      if (!missed.isEmpty()) {
        throw AccessError.PRINCIPAL_AMBIGUOUS.fault(
            "In the backup, %s may also mean %s, who could still sign in. Add a --deny for each, and later readmit any who is somebody else.",
            principal.qualifiedName(), NameResolver.join(missed));
      }
    }
    return denied.stream().map(it -> denial(it, backup, context).command()).toList();
  }

  /** Refuses a display name, because it may have changed hands since the backup. */
  private static NamedPrincipal resolveInBackup(String name, NameResolver resolver) {
    Optional<NamedPrincipal> qualified = NamedPrincipal.parse(name);
    try {
      return qualified.isPresent()
          ? resolver.resolveExisting(name)
          : resolver.resolveConfirmed(name);
    } catch (Fault unresolved) {
      String advice =
          qualified.filter(it -> it.kind() == Kind.ROLE).isPresent()
              ? " A role that is newer than the backup needs no denial."
              : "";
      throw unresolved
          .sentinel()
          .fault(unresolved, "In the backup: %s%s", unresolved.detail(), advice);
    }
  }

  private static PolicyEdit denial(NamedPrincipal principal, State state, Context.Read context) {
    requireDeniable(principal);
    checkArgument(
        context.identity().stream()
            .noneMatch(caller -> caller.principals().contains(principal.name())),
        "%s would lock itself out. Ask another operator.",
        context.principal().name());
    List<Rule> rules = new ArrayList<>(withoutDenial(rulesOf(principal, state)));
    rules.add(Policy.DENY_ALL);
    return Policy.fits(principal.person(), rules)
        ? new PolicyEdit(principal, rules, 0, List.of(), Optional.empty())
        : new PolicyEdit(
            principal,
            List.of(Policy.DENY_ALL),
            0,
            List.of("Its own policy had no room for the denial, so its rules were removed."),
            Optional.empty());
  }

  private static void requireDeniable(NamedPrincipal named) {
    checkArgument(
        named.kind() != Kind.GROUP,
        "The %s cannot be denied or readmitted. `pawl group delete %s` takes its policies away, and `pawl access list` shows its people, whom you can deny.",
        named,
        named.name());
  }

  /** The barrier lets the search see every token that was created before the denial. */
  private static CompletableFuture<Changed> withGaps(
      String name, Changed denial, Context.Write context) {
    return context
        .barrier()
        .thenCompose(current -> context.blocking(() -> findGaps(name, denial, context)));
  }

  private static Changed findGaps(String name, Changed denial, Context.Read context) {
    NamedPrincipal denied = denial.principal();
    Principals principals = Principals.of(context);
    long now = context.time().earliest();
    DenialGaps gaps = new DenialGaps(name, denied, principals.state(), now);
    List<String> warnings = new ArrayList<>(denial.warnings());
    warnings.addAll(gaps.warnings(principals.isOperatorCertificate(denied)));
    return new Changed(
        denial.write(),
        denied,
        principals.tokens(denied, now).count(),
        gaps.uncovered(principals.all()),
        warnings);
  }

  /** Lifts a denial, so that the principal's grants and credentials work again. */
  public Operation<Changed> readmit(String name) {
    return editing(
            "access.restore",
            name,
            resolver -> resolver.resolveConfirmed(name),
            AccessService::readmission)
        .withResources(name);
  }

  private static PolicyEdit readmission(NamedPrincipal principal, Context.Read context) {
    requireDeniable(principal);
    Principals principals = Principals.of(context);
    List<Rule> rules = rulesOf(principal, context.state());
    Predicate<String> staysDenied =
        other ->
            !other.equals(principal.name()) && PolicyTable.isSuspended(principals.state(), other);
    long tokens =
        principals
            .tokens(principal, context.time().earliest())
            .filter(token -> token.identity().principals().stream().noneMatch(staysDenied))
            .count();
    Optional<Fault> refusal =
        rules.contains(Policy.DENY_ALL)
            ? Optional.empty()
            : Optional.of(
                AccessError.RULE_UNKNOWN.fault(
                    "The %s is not denied. Nothing has changed.", principal));
    List<Rule> kept = withoutDenial(rules);
    List<String> warnings = new ArrayList<>();
    if (!kept.isEmpty()) {
      warnings.add(
          "The grants that it had when it was denied work again, even after a restore. Review them with `pawl access list %s`."
              .formatted(ShellWords.quote(principal.qualifiedName())));
    }
    return new PolicyEdit(principal, kept, tokens, warnings, refusal);
  }

  static List<Rule> withoutDenial(List<Rule> rules) {
    return rules.stream().filter(rule -> !rule.equals(Policy.DENY_ALL)).toList();
  }

  /** If the state is guarded, the proposal cannot overwrite a concurrent edit. */
  private static List<Rule> rulesOf(NamedPrincipal principal, State state) {
    return PolicyTable.get(state, PolicyName.ownedBy(principal.name()))
        .map(Policy::rules)
        .orElse(List.of());
  }

  /** Plans an edit. It may block. */
  private interface Planner {
    PolicyEdit plan(NamedPrincipal principal, Context.Read context);
  }

  private static Operation<Changed> editing(
      String operation,
      String name,
      Function<NameResolver, NamedPrincipal> resolve,
      Planner planner) {
    return Operation.readThenWrite(
        operation, Permission.OPERATOR, context -> edit(name, resolve, planner, context));
  }

  private static CompletableFuture<Changed> edit(
      String name,
      Function<NameResolver, NamedPrincipal> resolve,
      Planner planner,
      Context.Write context) {
    NameResolver resolver = new NameResolver(Principals.of(context));
    return context
        .blocking(
            () -> {
              NamedPrincipal principal = resolve.apply(resolver);
              if (!principal.name().equals(name)) {
                context.resolved(principal.name());
              }
              return planner.plan(principal, context).withNotice(resolver.noticeIfNew(principal));
            })
        .thenCompose(edit -> propose(edit, context));
  }

  private static CompletableFuture<Changed> propose(PolicyEdit edit, Context.Write context) {
    return Operation.modify(context, current -> completedFuture(edit.command()))
        .thenApply(
            decided ->
                new Changed(
                    decided.orThrow(),
                    edit.principal(),
                    edit.tokens(),
                    List.of(),
                    edit.warnings()));
  }
}
