// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import java.util.Optional;
import java.util.regex.Pattern;

/** The name of a role. It is in lower case, so each role has exactly one path in policies. */
public record RoleName(String value) {
  private static final int MAX_LENGTH = 128;
  private static final Pattern SYNTAX = Pattern.compile("[a-z0-9_][a-z0-9_.-]*");

  public RoleName {
    checkArgument(
        isValid(value),
        "A role name must have 1 to %s letters, digits or characters from ._-.",
        MAX_LENGTH);
  }

  /** Parses a name from a request. As in Vault, case does not matter. */
  public static RoleName parse(String text) {
    return new RoleName(Ascii.toLowerCase(text));
  }

  /** Like {@link #parse}, but empty if no role can have this name. */
  public static Optional<RoleName> tryParse(String text) {
    return Optional.of(Ascii.toLowerCase(text)).filter(RoleName::isValid).map(RoleName::new);
  }

  private static boolean isValid(String name) {
    return name.length() <= MAX_LENGTH && SYNTAX.matcher(name).matches();
  }

  @Override
  public String toString() {
    return value;
  }
}
