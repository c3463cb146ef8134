// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Joiner;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.AccessApi.Kind;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ShellWords;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans a change to a principal's grants. Adding one must take no access away from any of its
 * credentials, and removing one must add none. Scans the store.
 */
final class GrantPlanner {
  private static final int MAX_WARNINGS = 5;

  private final NamedPrincipal grantee;
  private final Principals principals;
  private final PolicyName ownPolicy;
  private final List<Rule> rules;

  /** The distinct sets of policies of its tokens, and of its certificate or its next login. */
  private final Set<Set<PolicyName>> credentials = new LinkedHashSet<>();

  private final long tokens;

  /** Starts from the current rules of the grantee's own policy. */
  GrantPlanner(NamedPrincipal grantee, List<Rule> rules, Principals principals, long now) {
    requireGrantee(grantee);
    this.grantee = grantee;
    this.principals = principals;
    this.ownPolicy = PolicyName.ownedBy(grantee.name());
    this.rules = rules;
    Multiset<Set<PolicyName>> ofTokens = LinkedHashMultiset.create();
    principals
        .tokens(grantee, now)
        .forEach(token -> ofTokens.add(token.identity().allPolicies(principals.state())));
    this.tokens = ofTokens.stream().filter(policies -> policies.contains(ownPolicy)).count();
    credentials.add(principals.identity(grantee).allPolicies(principals.state()));
    credentials.addAll(ofTokens.elementSet());
  }

  private static void requireGrantee(NamedPrincipal named) {
    checkArgument(
        named.kind() != Kind.ROLE,
        "The %s has policies instead of grants. Write one with `pawl policy put`, and list all of them in `pawl role put %s token_policies=POLICY,...`.",
        named,
        named.shortNames().findFirst().orElse(""));
    checkArgument(
        named.kind() != Kind.GROUP,
        "The %s has policies instead of grants. Write one with `pawl policy put`, and list all of them in `pawl group put %s --policy POLICY,...`.",
        named,
        named.name());
    checkArgument(
        !named.isDelegatedToken(),
        "The %s has only the policies that its token was created with. Change them with `pawl policy put`.",
        named);
  }

  PolicyEdit add(Grant grant) {
    checkArgument(
        grantee.kind() != Kind.PERSON
            || MountTable.get(principals.state(), grantee.method()).isPresent(),
        "The login method of the %s has been removed. Add it again first.",
        grantee);
    List<Rule> added = Stream.concat(rules.stream(), grant.rules().stream()).distinct().toList();
    List<String> warnings = new ArrayList<>();
    if (grant.level() == Level.READ && rules.containsAll(grant.widest().rules())) {
      warnings.add(
          "It may still write there. To make the prefix read-only, remove its grants with `pawl disallow`, and allow read again.");
    }
    effects(grant, added)
        .flatMap(GrantEffect::overriding)
        .map(
            match ->
                "The grant does not apply in full where %s takes precedence."
                    .formatted(describe(match)))
        .distinct()
        .limit(MAX_WARNINGS)
        .forEach(warnings::add);
    effects(grant, added)
        .flatMap(GrantEffect::outrankedDenyRules)
        .map(match -> outranking(grant, match))
        .distinct()
        .limit(MAX_WARNINGS)
        .forEach(warnings::add);
    Optional<Fault> refusal =
        denial()
            .or(
                () ->
                    effects(grant, added)
                        .flatMap(effect -> conflict(effect, added).stream())
                        .findFirst());
    return new PolicyEdit(grantee, added, tokens, warnings, refusal);
  }

  private String outranking(Grant grant, Acl.Match denyRule) {
    return "The grant overrides %s, and permits what that rule denies. If that is not intended, run `pawl disallow %s %s`."
        .formatted(
            describe(denyRule),
            ShellWords.quote(grantee.qualifiedName()),
            ShellWords.quote(grant.path()));
  }

  private Optional<Fault> denial() {
    if (!rules.contains(Policy.DENY_ALL)) {
      return Optional.empty();
    }
    String name = grantee.qualifiedName();
    return Optional.of(
        AccessError.GRANT_CONFLICT.fault(
            "%s is denied, so no grant would count. First run `pawl readmit %s`.",
            name, ShellWords.quote(name)));
  }

  private Optional<Fault> conflict(GrantEffect effect, List<Rule> added) {
    Grant grant = effect.grant();
    if (effect.lost().isPresent()) {
      return effect
          .lost()
          .map(
              hidden ->
                  AccessError.GRANT_CONFLICT.fault(
                      "Granting %s on %s would take access away from the %s, because it would hide %s. If that rule permits too much, narrow or remove it first.",
                      grant.level(), grant.path(), grantee, describe(hidden)));
    }
    // A narrower rule of another policy is a deliberate exception, which only deserves a warning.
    List<Grant> grants = Grant.among(added, grant.mount(), grant.isVersioned());
    for (Acl.Match match : effect.overriding().toList()) {
      for (Grant other : grants) {
        if (other.rules().stream().map(Rule::pattern).anyMatch(match.rule().pattern()::equals)) {
          return Optional.of(overridden(grant, other, match));
        }
      }
    }
    return Optional.empty();
  }

  private Fault overridden(Grant grant, Grant other, Acl.Match match) {
    return match.rule().capabilities().contains(Capability.DENY)
        ? AccessError.GRANT_CONFLICT.fault(
            "The grant would not count, because %s denies it. Change that rule first.",
            describe(match))
        : AccessError.GRANT_CONFLICT.fault(
            "The %s has a read grant on %s, which would hide a part of this one. First run `pawl allow %s %s %s`, or choose prefixes that do not overlap.",
            grantee,
            other.path(),
            ShellWords.quote(grantee.qualifiedName()),
            grant.level(),
            ShellWords.quote(other.path()));
  }

  /** Removes the grants on exactly this prefix, even those from before the mount was upgraded. */
  PolicyEdit remove(Mount mount, String prefix) {
    Grant scope = Grant.of(Level.WRITE, mount, prefix);
    List<Grant> removed =
        Stream.concat(
                Grant.among(rules, mount.path(), scope.isVersioned()).stream(),
                Grant.unversionedAmong(rules, mount.path()).stream())
            .filter(grant -> grant.prefix().equals(prefix))
            .toList();
    List<Rule> kept = Grant.without(removed, rules);
    List<String> warnings = new ArrayList<>();
    if (credentials.stream().anyMatch(policies -> policies.contains(PolicyName.ROOT))) {
      warnings.add("It still has access there, as an operator.");
    }
    effects(scope, kept)
        .flatMap(effect -> effect.permitting().limit(1))
        .map(match -> "It still has access there, through %s.".formatted(describe(match)))
        .distinct()
        .limit(MAX_WARNINGS)
        .forEach(warnings::add);
    Optional<Fault> refusal =
        removed.isEmpty()
            ? Optional.of(
                AccessError.RULE_UNKNOWN.fault(
                    "The %s has no grant on exactly %s.", grantee, scope.path()))
            : removed.stream()
                .flatMap(grant -> effects(grant, kept))
                .flatMap(effect -> effect.gained().stream())
                .findFirst()
                .map(hidden -> widening(scope, hidden));
    return new PolicyEdit(grantee, kept, tokens, warnings, refusal);
  }

  private Fault widening(Grant grant, Acl.Match hidden) {
    return AccessError.GRANT_CONFLICT.fault(
        "Removing the grant on %s would give the %s more access, because it hides %s. Narrow or remove that rule first. If it should apply, run `pawl allow %s write %s` first.",
        grant.path(),
        grantee,
        describe(hidden),
        ShellWords.quote(grantee.qualifiedName()),
        ShellWords.quote(grant.path()));
  }

  private Stream<GrantEffect> effects(Grant grant, List<Rule> changed) {
    return credentials.stream()
        .map(
            policies ->
                new GrantEffect(
                    grant,
                    policies.contains(ownPolicy),
                    acl(policies, rules),
                    acl(policies, changed)));
  }

  /** Disregards a denial and {@code root}, because the rules take effect when those end. */
  private Acl acl(Set<PolicyName> policies, List<Rule> ownRules) {
    Policy own = new Policy(ownPolicy, "", AccessService.withoutDenial(ownRules));
    return new Acl(
        policies.stream()
            .flatMap(
                name ->
                    name.equals(ownPolicy)
                        ? Stream.of(own)
                        : PolicyTable.get(principals.state(), name).stream())
            .toList());
  }

  private static String describe(Acl.Match match) {
    return "the rule for %s in %s"
        .formatted(match.rule().pattern(), Joiner.on(" and ").join(match.policies()));
  }
}
