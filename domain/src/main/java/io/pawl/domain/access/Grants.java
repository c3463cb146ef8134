// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import io.pawl.domain.access.Rule.Level;
import java.util.ArrayList;
import java.util.List;

/**
 * A principal's access rules. Every principal also has implicit read and write access to its own
 * directory: {@code billing} can use {@code billing/db} and {@code billing/mail/key}.
 *
 * @param denied whether the implicit access has been revoked, leaving only the rules
 */
public record Grants(boolean denied, List<Rule> rules) {
  public static final Grants NONE = new Grants(false, List.of());
  public static final Grants DENIED = new Grants(true, List.of());

  /** Every request scans the rules, and longer lists are hard to review. */
  public static final int MAX_RULES = 100;

  public Grants {
    rules = List.copyOf(rules);
  }

  /**
   * Whether the principal has this level of access to every value under the prefix.
   *
   * <p>A principal with a slash in its name has no implicit access, because its directory would lie
   * inside that of another principal.
   */
  public boolean permits(String principal, Level level, String prefix) {
    return (!denied && !principal.contains("/") && prefix.startsWith(principal + "/"))
        || rules.stream().anyMatch(rule -> rule.permits(level, prefix));
  }

  public Grants with(Rule added) {
    List<Rule> extended = new ArrayList<>(rules);
    if (!extended.contains(added)) {
      extended.add(added);
    }
    return new Grants(denied, extended);
  }

  /** Returns these grants without the rules for exactly this prefix. */
  public Grants without(String prefix) {
    return new Grants(
        denied, rules.stream().filter(rule -> !rule.prefix().equals(prefix)).toList());
  }
}
