// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/**
 * How a restore combines some tables with those of a backup, instead of replacing them. A merge
 * maintains the counters of its tables itself.
 */
public interface Merge {
  /** Whether a row belongs to these tables. */
  boolean covers(Bytes key);

  /**
   * Removes a live row, unless a kept mount needs it. The rows come from a scan, so this must not
   * change one that the scan has yet to reach.
   */
  void clear(CommandTransaction tx, Bytes key, Bytes row, List<Long> keptMounts);

  /** Adds a row of the backup, once every live row has been cleared or kept. */
  void load(CommandTransaction tx, Bytes key, Bytes row);
}
