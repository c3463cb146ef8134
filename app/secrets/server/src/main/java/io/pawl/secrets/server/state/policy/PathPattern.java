// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Utf8;
import io.pawl.domain.wire.Bytes;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The paths that a rule applies to. A {@code *} at the end matches any suffix, and a segment that
 * is exactly {@code +} matches any one segment. Everywhere else, both are ordinary characters.
 */
public record PathPattern(String text) {
  public static final int MAX_BYTES = 1024;

  /**
   * Vault's order of precedence, highest first. Of the patterns that match a path, only the first
   * one counts. A pattern without wildcards precedes all others.
   */
  static final Comparator<PathPattern> PRECEDENCE =
      Comparator.comparingInt(PathPattern::firstWildcard)
          .thenComparing(pattern -> !pattern.isPrefix())
          .thenComparing(pattern -> -pattern.segmentWildcards())
          .thenComparing(pattern -> Utf8.encodedLength(pattern.text))
          .thenComparing(pattern -> Bytes.utf8(pattern.text))
          .reversed();

  public PathPattern {
    checkArgument(
        Utf8.encodedLength(text) <= MAX_BYTES, "A path must not exceed %s bytes.", MAX_BYTES);
  }

  public boolean matches(String path) {
    int end = consume(path, literalLength());
    return isPrefix() ? end >= 0 : end == path.length();
  }

  /**
   * Whether the pattern spells out a directory, whose name ends with a slash, or matches its name
   * with a segment wildcard.
   */
  boolean reachesInto(String directory) {
    for (int slash = text.indexOf('/'); slash >= 0; slash = text.indexOf('/', slash + 1)) {
      if (consume(directory, slash + 1) == directory.length()) {
        return true;
      }
    }
    return segmentWildcards() > 0 && matches(directory.substring(0, directory.length() - 1));
  }

  /**
   * The most general path with this prefix that the pattern matches, if any. Where the prefix
   * leaves a wildcard open, the path has a character that no name can contain.
   */
  public Optional<String> exampleStartingWith(String prefix) {
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      String rest = prefix.substring(Math.min(path.length(), prefix.length()));
      if (isSegmentWildcard(i) && rest.contains("/")) {
        path.append(rest, 0, rest.indexOf('/'));
      } else if (isSegmentWildcard(i) || i == literalLength()) {
        path.append(rest).append('\0');
      } else {
        path.append(text.charAt(i));
      }
    }
    return Optional.of(path.toString()).filter(example -> example.startsWith(prefix));
  }

  public boolean isExact() {
    return firstWildcard() == Integer.MAX_VALUE;
  }

  /** Matches the start of the pattern, and returns how much of the path that took, or -1. */
  private int consume(String path, int patternLength) {
    int at = 0;
    for (int i = 0; i < patternLength; i++) {
      if (isSegmentWildcard(i)) {
        int slash = path.indexOf('/', at);
        at = slash < 0 ? path.length() : slash;
      } else if (at == path.length() || path.charAt(at++) != text.charAt(i)) {
        return -1;
      }
    }
    return at;
  }

  private boolean isPrefix() {
    return text.endsWith("*");
  }

  private int literalLength() {
    return text.length() - (isPrefix() ? 1 : 0);
  }

  private boolean isSegmentWildcard(int index) {
    return text.charAt(index) == '+'
        && (index == 0 || text.charAt(index - 1) == '/')
        && (index == text.length() - 1 || text.charAt(index + 1) == '/');
  }

  private long segmentWildcards() {
    return IntStream.range(0, text.length()).filter(this::isSegmentWildcard).count();
  }

  /**
   * The index of the first wildcard, for precedence. As in Vault, if any segment looks like a
   * wildcard, this is the first plus sign, even a literal one.
   */
  private int firstWildcard() {
    if (text.equals("+") || text.startsWith("+/") || text.contains("/+")) {
      return text.indexOf('+');
    }
    return isPrefix() ? literalLength() : Integer.MAX_VALUE;
  }

  @Override
  public String toString() {
    return text;
  }
}
