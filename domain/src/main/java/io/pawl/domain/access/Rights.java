// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import io.pawl.domain.access.Rule.Right;
import java.util.ArrayList;
import java.util.List;

/**
 * A principal's access rules. Every principal also has implicit read and write access to its own
 * directory: {@code billing} can use {@code billing/db} and {@code billing/mail/key}.
 *
 * @param denied whether the implicit access has been revoked, leaving only the rules
 */
public record Rights(boolean denied, List<Rule> rules) {
  public static final Rights NONE = new Rights(false, List.of());
  public static final Rights DENIED = new Rights(true, List.of());

  /** Every request scans the rules, and longer lists are hard to review. */
  public static final int RULES_MAX = 100;

  public Rights {
    rules = List.copyOf(rules);
  }

  /**
   * Whether the principal has this level of access to every value under the prefix.
   *
   * <p>A principal with a slash in its name has no implicit access, because its directory would lie
   * inside that of another principal.
   */
  public boolean permit(String caller, Right right, String prefix) {
    return (!denied && !caller.contains("/") && prefix.startsWith(caller + "/"))
        || rules.stream().anyMatch(rule -> rule.permits(right, prefix));
  }

  public Rights with(Rule added) {
    List<Rule> more = new ArrayList<>(rules);
    if (!more.contains(added)) {
      more.add(added);
    }
    return new Rights(denied, more);
  }

  /** Returns these grants without the rules for exactly this prefix. */
  public Rights without(String prefix) {
    return new Rights(
        denied, rules.stream().filter(rule -> !rule.prefix().equals(prefix)).toList());
  }
}
