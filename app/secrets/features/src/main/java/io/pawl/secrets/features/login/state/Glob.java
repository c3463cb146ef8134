// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import com.google.common.base.Splitter;
import java.util.List;

/** Patterns in which {@code *} matches any characters. Matching never backtracks. */
public final class Glob {
  private Glob() {}

  public static boolean anyMatches(List<String> patterns, String text) {
    return patterns.stream().anyMatch(pattern -> matches(pattern, text));
  }

  private static boolean matches(String pattern, String text) {
    List<String> literals = Splitter.on('*').splitToList(pattern);
    if (literals.size() == 1) {
      return pattern.equals(text);
    }
    String prefix = literals.get(0);
    String suffix = literals.get(literals.size() - 1);
    int end = prefix.length();
    for (String literal : literals.subList(1, literals.size() - 1)) {
      int start = text.indexOf(literal, end);
      if (start < 0) {
        return false;
      }
      end = start + literal.length();
    }
    return text.startsWith(prefix)
        && text.endsWith(suffix)
        && end + suffix.length() <= text.length();
  }
}
