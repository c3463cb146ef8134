// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv.service;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.toSet;

import com.google.common.base.Ascii;
import io.pawl.app.api.Level;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.features.kv.state.KvMounts;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.service.access.AccessService;
import io.pawl.app.server.state.mount.Mount;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.PathPattern;
import io.pawl.app.server.state.policy.Policy;
import io.pawl.app.server.state.policy.Rule;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** {@code pawl allow}: the shorthand that gives a principal access to the values under a prefix. */
public final class ValueGrants {

  /** Adds the rules for a level of access to the values under a prefix. */
  public Operation<AccessService.Changed> allow(
      String principal, Level level, Mount mount, String prefix) {
    List<Rule> added = rules(level, mount, prefix);
    return AccessService.editOwnPolicy(
            "access.allow",
            principal,
            /* isGrant= */ true,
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
  public Operation<AccessService.Changed> remove(String principal, Mount mount, String prefix) {
    Set<PathPattern> removed =
        rules(Level.WRITE, mount, prefix).stream().map(Rule::pattern).collect(toSet());
    return AccessService.editOwnPolicy(
            "access.remove",
            principal,
            /* isGrant= */ false,
            rules -> {
              List<Rule> kept =
                  rules.stream().filter(rule -> !removed.contains(rule.pattern())).toList();
              if (kept.size() == rules.size()) {
                throw AccessError.RULE_UNKNOWN.fault(
                    "%s has no rule for %s.", principal, mount.path() + prefix);
              }
              return kept;
            })
        .withResources(principal, mount.path() + prefix)
        .evenIfAuditFails();
  }

  /** The rules that grant a level. */
  public static List<Rule> rules(Level level, Mount mount, String prefix) {
    checkArgument(
        !("/" + prefix).contains("/+/"), "In a policy, a directory named + would be a wildcard.");
    return level.rules(mount.path(), mount.type().equals(KvMounts.V2), prefix).stream()
        .map(rule -> Rule.of(rule.path(), capabilities(rule.capabilities())))
        .toList();
  }

  private static Capability[] capabilities(List<String> names) {
    return names.stream()
        .map(Ascii::toUpperCase)
        .map(Capability::valueOf)
        .toArray(Capability[]::new);
  }
}
