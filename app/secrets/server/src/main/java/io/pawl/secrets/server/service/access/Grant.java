// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.server.state.policy.Capability.CREATE;
import static io.pawl.secrets.server.state.policy.Capability.DELETE;
import static io.pawl.secrets.server.state.policy.Capability.LIST;
import static io.pawl.secrets.server.state.policy.Capability.PATCH;
import static io.pawl.secrets.server.state.policy.Capability.READ;
import static io.pawl.secrets.server.state.policy.Capability.UPDATE;
import static java.util.stream.Collectors.toSet;

import com.google.common.base.Utf8;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.PathPattern;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What {@code pawl allow} gives: a level of access to the values under a prefix. It is stored as
 * ordinary rules in the principal's own policy.
 *
 * @param mount the path of a KV mount
 * @param isVersioned whether the rules are those of KV version 2
 */
public record Grant(Level level, String mount, boolean isVersioned, String prefix) {
  private static final String KV = "kv";

  public static Grant of(Level level, Mount mount, String prefix) {
    checkArgument(!hasWildcard(prefix), "In a policy, a directory named + would be a wildcard.");
    return new Grant(level, mount.path(), isVersioned(mount), prefix);
  }

  private static boolean hasWildcard(String prefix) {
    return ("/" + prefix).contains("/+/");
  }

  static boolean isVersioned(Mount mount) {
    return mount.type().name().equals(KV) && mount.type().version() == 2;
  }

  /** Translates rules back into the grants on all KV mounts. */
  static List<Grant> among(List<Rule> rules, State state) {
    return rules.stream()
        .flatMap(rule -> MountTable.covering(state, rule.pattern().text()).stream())
        .filter(mount -> mount.type().name().equals(KV))
        .distinct()
        .flatMap(mount -> among(rules, mount.path(), isVersioned(mount)).stream())
        .toList();
  }

  static List<Grant> among(List<Rule> rules, String mount, boolean isVersioned) {
    String values = isVersioned ? mount + "data/" : mount;
    return rules.stream()
        .map(rule -> rule.pattern().text())
        .filter(pattern -> pattern.startsWith(values) && pattern.endsWith("*"))
        .map(pattern -> pattern.substring(values.length(), pattern.length() - 1))
        .filter(prefix -> !hasWildcard(prefix) && fits(mount, isVersioned, prefix))
        .distinct()
        .flatMap(
            prefix ->
                Stream.of(Level.values())
                    .map(level -> new Grant(level, mount, isVersioned, prefix)))
        .filter(grant -> rules.containsAll(grant.rules()))
        .toList();
  }

  private static boolean fits(String mount, boolean isVersioned, String prefix) {
    return Utf8.encodedLength(mount + (isVersioned ? "metadata/" : "") + prefix)
        < PathPattern.MAX_BYTES;
  }

  /**
   * The grants for KV version 1 that are no part of a grant for version 2, where they mean other
   * values.
   */
  static List<Grant> unversionedAmong(List<Rule> rules, String mount) {
    return among(
        without(among(rules, mount, /* isVersioned= */ true), rules),
        mount,
        /* isVersioned= */ false);
  }

  /** The rules that belong to none of these grants. */
  static List<Rule> without(List<Grant> grants, List<Rule> rules) {
    Set<Rule> granted = grants.stream().flatMap(grant -> grant.rules().stream()).collect(toSet());
    return rules.stream().filter(rule -> !granted.contains(rule)).toList();
  }

  public List<Rule> rules() {
    if (!isVersioned) {
      return List.of(
          level == Level.READ
              ? rule("", READ, LIST)
              : rule("", CREATE, READ, UPDATE, DELETE, LIST));
    }
    return level == Level.READ
        ? List.of(rule("data/", READ), rule("metadata/", READ, LIST))
        : List.of(
            rule("data/", CREATE, READ, UPDATE, PATCH, DELETE),
            rule("metadata/", CREATE, READ, UPDATE, PATCH, DELETE, LIST),
            rule("delete/", UPDATE),
            rule("undelete/", UPDATE),
            rule("destroy/", UPDATE));
  }

  private Rule rule(String section, Capability... capabilities) {
    return Rule.of(mount + section + prefix + "*", capabilities);
  }

  /** The grant of everything that a request can need under the same prefix. */
  Grant widest() {
    return new Grant(Level.WRITE, mount, isVersioned, prefix);
  }

  /** The prefix, starting with its mount. */
  public String path() {
    return mount + prefix;
  }
}
