// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import java.util.Locale;

/** Tells whether two names are so alike that one may be a mistake for the other. */
final class Spelling {
  /** Shorter names are too often a single letter apart. */
  private static final int MIN_TYPO_LENGTH = 4;

  private static final CharMatcher SEPARATORS =
      CharMatcher.anyOf("-_./:@").or(CharMatcher.whitespace());
  private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');

  private Spelling() {}

  /** Whether they differ at most in case and in separators. */
  static boolean isVariant(String a, String b) {
    return fold(a).equals(fold(b));
  }

  /** Whether they are variants, or one typo apart. Numbers, as in web1 and web2, are no typos. */
  static boolean isClose(String first, String second) {
    String left = fold(first);
    String right = fold(second);
    int start = Strings.commonPrefix(left, right).length();
    String a = left.substring(start);
    String b = right.substring(start);
    int end = Strings.commonSuffix(a, b).length();
    return a.equals(b)
        || (Math.max(first.length(), second.length()) >= MIN_TYPO_LENGTH
            && isTypo(a.substring(0, a.length() - end), b.substring(0, b.length() - end)));
  }

  private static boolean isTypo(String a, String b) {
    boolean isSwap = a.length() == 2 && b.equals(a.substring(1) + a.charAt(0));
    return (isSwap || (a.length() <= 1 && b.length() <= 1)) && !DIGITS.matchesAllOf(a + b);
  }

  static boolean contains(String name, String part) {
    return fold(name).contains(fold(part));
  }

  private static String fold(String name) {
    return SEPARATORS.trimAndCollapseFrom(name.toLowerCase(Locale.ROOT), '-');
  }
}
