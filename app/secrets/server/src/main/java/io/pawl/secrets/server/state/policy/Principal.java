// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Utf8;

/**
 * Who a request acts for, as established by a certificate or a token.
 *
 * @param name empty for {@link #ANONYMOUS} and {@link #UNRESTRICTED}
 */
public record Principal(String name, Kind kind) {
  public static final Principal ANONYMOUS = new Principal("", Kind.ANONYMOUS);
  public static final Principal UNRESTRICTED = new Principal("", Kind.UNRESTRICTED);

  static final int MAX_NAME_BYTES = 300;

  /** Starts the names that Pawl assigns, such as {@code auth/approle/billing} for a role. */
  public static final String ASSIGNED = "auth/";

  /** What a principal is, which decides the permissions that policies cannot grant. */
  public enum Kind {
    /** Presented no valid credential. */
    ANONYMOUS,
    /** An application or a person, subject to its policies. */
    CLIENT,
    /** Has the {@code root} policy, directly or through a group. */
    OPERATOR,
    /** A node, identified by the members' CA. It is never treated as a client of the same name. */
    MEMBER,
    /** Sent no token to a node without TLS, which cannot tell operators or members from others. */
    UNRESTRICTED
  }

  public static Principal client(String name, boolean isOperator) {
    return new Principal(name, isOperator ? Kind.OPERATOR : Kind.CLIENT);
  }

  public static boolean isValidName(String name) {
    return !name.isEmpty() && Utf8.encodedLength(name) <= MAX_NAME_BYTES;
  }

  /** Whether a certificate or an operator may choose this name. */
  public static boolean isAvailable(String name) {
    return isValidName(name) && !name.startsWith(ASSIGNED);
  }

  public static void requireValid(String name) {
    checkArgument(isValidName(name), "A principal's name must have 1 to %s bytes.", MAX_NAME_BYTES);
  }

  /** Returns the name, provided that it is {@linkplain #isAvailable available}. */
  public static String requireAvailable(String name) {
    checkArgument(
        isAvailable(name),
        "A principal's name must have 1 to %s bytes, and must not start with %s.",
        MAX_NAME_BYTES,
        ASSIGNED);
    return name;
  }

  /** Whether policies apply to this principal. */
  public boolean isClient() {
    return kind == Kind.CLIENT || kind == Kind.OPERATOR;
  }

  boolean mayActAsMember() {
    return kind == Kind.MEMBER || kind == Kind.UNRESTRICTED;
  }
}
