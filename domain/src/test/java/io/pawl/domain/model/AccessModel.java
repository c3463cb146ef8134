// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.model;

import static io.pawl.domain.model.Rejection.require;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.pawl.domain.Guard;
import io.pawl.domain.Page;
import io.pawl.domain.State;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.Grants;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.model.Coverage.Scenario;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Specifies tokens, access rules, and the guards that are checked against them. */
final class AccessModel {
  static final int MAX_RULES = 100;

  private final Map<Bytes, Token> tokens = new HashMap<>();
  private final Map<String, List<Rule>> rules = new HashMap<>();
  private final Set<String> denied = new HashSet<>();
  private long rulesVersion;

  long rulesVersion() {
    return rulesVersion;
  }

  boolean admits(Guard guard) {
    if (guard instanceof Guard.None) {
      return true;
    } else if (guard instanceof Guard.ByCertificate certificate) {
      return certificate.rulesVersion() == rulesVersion;
    } else if (guard instanceof Guard.ByToken bearer) {
      Token token = tokens.get(bearer.digest());
      if (token == null || bearer.rulesVersion() != rulesVersion) {
        return false;
      }
      boolean expired = token.expiresAt() != 0 && bearer.at() >= token.expiresAt();
      if (expired) {
        Coverage.record(Scenario.EXPIRED_TOKEN);
      }
      return !expired;
    }
    throw new AssertionError("Add a rule to the model for " + guard.getClass());
  }

  void change(AccessChange change, long revision) throws Rejection {
    if (change instanceof AccessChange.CreateToken create) {
      create.evicted().forEach(tokens::remove);
      tokens.put(create.token().digest(), create.token());
    } else if (change instanceof AccessChange.RevokeToken revoke) {
      require(tokens.remove(revoke.digest()) != null, RefusalCode.TOKEN_UNKNOWN);
    } else {
      changeRules(change);
      rules.values().removeIf(List::isEmpty);
      rulesVersion = revision;
    }
    Coverage.record(change.getClass());
  }

  private void changeRules(AccessChange change) throws Rejection {
    if (change instanceof AccessChange.Allow allow) {
      List<Rule> granted = rules.computeIfAbsent(allow.principal(), name -> new ArrayList<>());
      if (!granted.contains(allow.rule())) {
        require(granted.size() < MAX_RULES, RefusalCode.RULES_FULL, allow.principal(), MAX_RULES);
        granted.add(allow.rule());
      }
    } else if (change instanceof AccessChange.RemoveRules remove) {
      List<Rule> granted = rules.getOrDefault(remove.principal(), new ArrayList<>());
      boolean removed = granted.removeIf(rule -> rule.prefix().equals(remove.prefix()));
      require(removed, RefusalCode.RULE_UNKNOWN, remove.principal(), remove.prefix());
    } else if (change instanceof AccessChange.Deny deny) {
      rules.remove(deny.principal());
      denied.add(deny.principal());
    } else if (change instanceof AccessChange.Restore restore) {
      denied.remove(restore.principal());
    } else {
      throw new AssertionError("Add a rule to the model for " + change.getClass());
    }
  }

  /** Access rules always survive a restore. */
  void restore(boolean keepTokens) {
    if (!keepTokens) {
      tokens.clear();
    }
  }

  void verify(State state) {
    assertThat(
            Maps.uniqueIndex(
                state.access().tokens(Bytes.EMPTY, Page.MAX_ITEMS).items(), Token::digest))
        .as("tokens")
        .isEqualTo(tokens);
    for (String principal : AccessCommands.PRINCIPALS) {
      assertThat(state.access().expiringTokens(principal).items())
          .as("expiring tokens")
          .containsExactlyInAnyOrderElementsOf(
              tokens.values().stream()
                  .filter(token -> token.principal().equals(principal) && token.expiresAt() != 0)
                  .toList());
    }
    assertThat(state.access().rulesVersion()).as("rules version").isEqualTo(rulesVersion);

    Map<String, Grants> expected = new TreeMap<>();
    for (String name : Iterables.concat(rules.keySet(), denied)) {
      expected.put(name, new Grants(denied.contains(name), rules.getOrDefault(name, List.of())));
    }
    assertThat(ImmutableMap.copyOf(state.access().grantsAfter("").items()))
        .as("access rules")
        .isEqualTo(expected);
  }
}
