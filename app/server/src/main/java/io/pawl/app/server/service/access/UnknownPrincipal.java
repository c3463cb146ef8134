// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.access;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.policy.PolicyTable;
import io.pawl.app.server.state.token.Token;
import io.pawl.app.server.state.token.TokenTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.State;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Explains why a name cannot be denied, and what the operator may have meant. */
record UnknownPrincipal(String name) {
  /** Bounds the search, however many tokens there are. */
  private static final int MAX_TOKENS = 10_000;

  private static final int MAX_SUGGESTIONS = 3;

  /** Reads pages of tokens and policies, so it may block. */
  Fault refusal(State state, long now) {
    List<Token> tokens =
        TokenTable.all(state)
            .limit(MAX_TOKENS)
            .filter(token -> TokenService.isUsable(token, state, now))
            .toList();
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "Nothing was denied, because no rule, token or role has the principal %s.".formatted(name));
    String similarTokens =
        suggest(
            tokens.stream().filter(this::hasSimilarDisplayName).map(UnknownPrincipal::describe));
    if (!similarTokens.isEmpty()) {
      sentences.add(
          "If you meant the token %s, run `pawl token revoke ID`, or deny its principal to suspend every token that shares it."
              .formatted(similarTokens));
    }
    String similarNames =
        suggest(
            Stream.concat(someOwners(state), tokens.stream().map(token -> token.identity().name()))
                .filter(this::resembles));
    if (!similarNames.isEmpty()) {
      sentences.add("Did you mean %s?".formatted(similarNames));
    }
    sentences.add(
        "Search all tokens with `pawl token list %1$s`. For a person without one, `pawl audit --caller %1$s` shows the principal."
            .formatted(name));
    return AccessError.RULE_UNKNOWN.fault(String.join(" ", sentences));
  }

  private static Stream<String> someOwners(State state) {
    return PolicyTable.list(state, PolicyName.OWN, "").items().stream()
        .map(policy -> policy.name().owner());
  }

  private boolean hasSimilarDisplayName(Token token) {
    String displayName = token.spec().displayName();
    return resembles(displayName) && !displayName.equals(token.identity().name());
  }

  /** Whether it contains the name, or differs from it by one character. Case is ignored. */
  private boolean resembles(String candidate) {
    String given = Ascii.toLowerCase(name);
    String other = Ascii.toLowerCase(candidate);
    int shared =
        Strings.commonPrefix(given, other).length() + Strings.commonSuffix(given, other).length();
    return other.contains(given) || shared >= Math.max(given.length(), other.length()) - 1;
  }

  private static String suggest(Stream<String> candidates) {
    return String.join(" or ", candidates.distinct().limit(MAX_SUGGESTIONS).toList());
  }

  private static String describe(Token token) {
    return "%s (ID %s, principal %s)"
        .formatted(token.spec().displayName(), token.accessor(), token.identity().name());
  }
}
