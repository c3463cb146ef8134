// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import com.google.common.collect.Sets;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.secrets.api.AccessApi.Kind;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.policy.Rule;
import io.pawl.secrets.server.state.token.PersonRecord;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** Describes people, applications and roles with their access. */
public final class PrincipalListing {
  /** Bounds a page, however large the principals' own policies are. */
  private static final int MAX_POLICY_BYTES = 256 << 10;

  /**
   * A principal and its access.
   *
   * @param otherRules those of its own policy that were written by hand, or have outlived a mount
   * @param policies those of its valid tokens, and of its certificate or its next login
   * @param groups those of a person's last login
   * @param lastLogin of a person, in Unix milliseconds
   */
  public record Entry(
      NamedPrincipal principal,
      boolean isDenied,
      List<Grant> grants,
      List<Rule> otherRules,
      Set<PolicyName> policies,
      List<String> groups,
      long tokens,
      Optional<Long> lastLogin) {}

  private PrincipalListing() {}

  /** Lists the principals that follow {@code after}, in the order of their names. */
  public static Operation<StatePage<Entry>> page(String after) {
    return listing((principals, now) -> page(after, principals, now));
  }

  /** Describes the principal or the group that a name means. */
  public static Operation<Entry> entry(String name) {
    return listing(
            (principals, now) ->
                describe(
                        List.of(new NameResolver(principals).resolveExisting(name)),
                        principals,
                        now)
                    .get(0))
        .withResources(name);
  }

  private static <T> Operation<T> listing(BiFunction<Principals, Long, T> scan) {
    return Operation.read(
            "access.list",
            Permission.OPERATOR,
            context ->
                context.blocking(
                    () -> scan.apply(Principals.of(context), context.time().earliest())))
        .evenIfAuditFails();
  }

  private static StatePage<Entry> page(String after, Principals principals, long now) {
    NavigableSet<NamedPrincipal> first = new TreeSet<>(Comparator.comparing(NamedPrincipal::name));
    principals
        .all()
        .filter(
            principal -> principal.kind() != Kind.GROUP && principal.name().compareTo(after) > 0)
        .forEach(
            principal -> {
              first.add(principal);
              if (first.size() > StatePage.MAX_ITEMS + 1) {
                first.pollLast();
              }
            });
    List<NamedPrincipal> page = new ArrayList<>();
    int bytes = 0;
    for (NamedPrincipal principal : first) {
      if (page.size() == StatePage.MAX_ITEMS || bytes >= MAX_POLICY_BYTES) {
        break;
      }
      page.add(principal);
      bytes += principals.ownPolicy(principal).map(policy -> policy.source().length()).orElse(0);
    }
    return new StatePage<>(describe(page, principals, now), page.size() < first.size());
  }

  /** Scans the tokens once for all of them. */
  private static List<Entry> describe(List<NamedPrincipal> page, Principals principals, long now) {
    State state = principals.state();
    Map<String, Tokens> tokens = new HashMap<>();
    page.stream()
        .filter(it -> it.kind() != Kind.GROUP)
        .forEach(it -> tokens.put(it.name(), new Tokens()));
    TokenTable.all(state)
        .filter(token -> token.identity().principals().stream().anyMatch(tokens::containsKey))
        .filter(token -> TokenTable.isUsable(state, token, now))
        .forEach(token -> count(token.identity(), tokens, state));
    return page.stream()
        .map(
            principal ->
                describe(
                    principal, tokens.getOrDefault(principal.name(), new Tokens()), principals))
        .toList();
  }

  private static Entry describe(NamedPrincipal principal, Tokens tokens, Principals principals) {
    State state = principals.state();
    Identity identity = principals.identity(principal);
    List<Rule> rules = principals.ownPolicy(principal).map(Policy::rules).orElse(List.of());
    List<Grant> grants = Grant.among(rules, state);
    Set<PolicyName> policies =
        new TreeSet<>(Sets.union(identity.allPolicies(state), tokens.policies));
    policies.remove(PolicyName.ownedBy(principal.name()));
    return new Entry(
        principal,
        rules.contains(Policy.DENY_ALL),
        grants,
        Grant.without(grants, AccessService.withoutDenial(rules)),
        policies,
        identity.groups(state).stream().map(Memberships.Grant::group).toList(),
        tokens.count,
        principals.lastLogin(principal).map(PersonRecord.LastLogin::at));
  }

  /** A person's token also counts for their role, but does not give it any policies. */
  private static void count(Identity identity, Map<String, Tokens> byPrincipal, State state) {
    for (String principal : identity.principals()) {
      Tokens tokens = byPrincipal.get(principal);
      if (tokens != null) {
        tokens.count++;
        if (principal.equals(identity.name())) {
          // Anyone with sudo can name any number of policies that do not exist.
          identity.allPolicies(state).stream()
              .filter(name -> tokens.policies.contains(name) || PolicyTable.exists(state, name))
              .forEach(tokens.policies::add);
        }
      }
    }
  }

  /** The sum of a principal's valid tokens. */
  private static final class Tokens {
    final Set<PolicyName> policies = new HashSet<>();
    long count;
  }
}
