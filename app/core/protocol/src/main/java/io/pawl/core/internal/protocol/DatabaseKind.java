// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;

/**
 * The kind of database, which a data directory records and a member reports to a joining node.
 *
 * <p>Up to release 5.1, Pawl also had a secret store, whose files and requests have the same
 * formats but hold other commands. The kind keeps a node from opening or joining such a database.
 */
public final class DatabaseKind {
  /** The only kind that this release supports. */
  public static final String NAME = "application";

  private DatabaseKind() {}

  /**
   * Throws unless a kind is supported.
   *
   * @param subject the directory or the cluster that has this kind
   * @throws Fault {@code WRONG_DATABASE_KIND}
   */
  public static void requireSupported(String kind, String subject) {
    if (!kind.equals(NAME)) {
      throw ClusterError.WRONG_DATABASE_KIND.fault(
          "%s has a database of the kind '%s', not '%s'.", subject, kind, NAME);
    }
  }
}
