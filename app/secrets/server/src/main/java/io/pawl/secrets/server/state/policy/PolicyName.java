// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a policy.
 *
 * <p>A principal's own policy is called {@code principal:NAME}. No other name contains a colon, so
 * whatever a certificate is issued to, it cannot select {@code root} or somebody else's policy.
 */
public record PolicyName(String value) implements Comparable<PolicyName> {
  private static final int MAX_LENGTH = 128;

  /** Starts the names of principals' own policies. */
  public static final String OWN = "principal:";

  private static final CharMatcher PLAIN =
      CharMatcher.inRange('a', 'z')
          .or(CharMatcher.inRange('0', '9'))
          .or(CharMatcher.anyOf("._-/@"))
          .precomputed();

  private static final Pattern ESCAPE = Pattern.compile("~(\\p{XDigit}{2})");
  private static final CharMatcher ESCAPED = PLAIN.or(CharMatcher.is('~'));

  /** Grants everything. It has no rules, and cannot be changed. */
  public static final PolicyName ROOT = new PolicyName("root");

  /** Attached to every token unless its creator opts out. It cannot be deleted. */
  public static final PolicyName DEFAULT = new PolicyName("default");

  public PolicyName {
    checkArgument(
        value.startsWith(OWN)
            ? value.length() <= OWN.length() + 3 * Principal.MAX_NAME_BYTES
                && ESCAPED.matchesAllOf(value.substring(OWN.length()))
            : !value.isEmpty() && value.length() <= MAX_LENGTH && PLAIN.matchesAllOf(value),
        "A policy name must have 1 to %s letters, digits or characters from ._-/@.",
        MAX_LENGTH);
  }

  /** Parses a name from a request. As in Vault, case does not matter. */
  public static PolicyName parse(String text) {
    return new PolicyName(Ascii.toLowerCase(text.strip()));
  }

  /** A principal's own policy. Other bytes are escaped, so {@code App} becomes {@code ~41pp}. */
  public static PolicyName ownedBy(String principal) {
    StringBuilder name = new StringBuilder(OWN);
    for (byte each : Bytes.utf8(principal).toArray()) {
      if (PLAIN.matches((char) each)) {
        name.append((char) each);
      } else {
        name.append('~').append(HexFormat.of().toHexDigits(each));
      }
    }
    return new PolicyName(name.toString());
  }

  public boolean isOwnedByPrincipal() {
    return value.startsWith(OWN);
  }

  /** The inverse of {@link #ownedBy}. */
  public String owner() {
    checkState(isOwnedByPrincipal(), "%s has no owner.", value);
    String bytes =
        ESCAPE
            .matcher(value.substring(OWN.length()))
            .replaceAll(
                hex ->
                    Matcher.quoteReplacement(
                        Character.toString(HexFormat.fromHexDigits(hex.group(1)))));
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  @Override
  public int compareTo(PolicyName other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
