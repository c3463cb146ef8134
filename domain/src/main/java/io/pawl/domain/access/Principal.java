// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

/**
 * Who a request acts for, as established by a certificate or a token.
 *
 * @param name empty for {@link #ANONYMOUS} and {@link #UNRESTRICTED}
 */
public record Principal(String name, Kind kind) {
  public static final Principal ANONYMOUS = new Principal("", Kind.ANONYMOUS);
  public static final Principal UNRESTRICTED = new Principal("", Kind.UNRESTRICTED);

  /** What a principal is, which decides the permissions that rules cannot grant. */
  public enum Kind {
    /** Presented no valid credential. */
    ANONYMOUS,
    /** An application or a person, subject to the access rules for its name. */
    CLIENT,
    /** Administers the cluster and has access to every value, unless its name is denied. */
    OPERATOR,
    /** A node, identified by the members' CA. It is never treated as a client of the same name. */
    MEMBER,
    /** Sent no token to a node without TLS, which cannot tell operators or members from others. */
    UNRESTRICTED
  }

  public static Principal client(String name, boolean isOperator) {
    return new Principal(name, isOperator ? Kind.OPERATOR : Kind.CLIENT);
  }

  /** Whether access rules apply to this principal. */
  public boolean isClient() {
    return kind == Kind.CLIENT || kind == Kind.OPERATOR;
  }
}
