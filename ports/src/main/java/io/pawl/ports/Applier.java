// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import java.nio.file.Path;
import java.util.List;

/**
 * Applies the committed log to the state of one member. All members apply the same entries in the
 * same order, and come to the same results.
 *
 * <p>If a method throws an exception, the member stops before the entry, and meets it again after a
 * restart. A refused request is a result, and never an exception.
 */
public interface Applier {

  /** The last entry that is applied; (0, 0) before the first. */
  LogPosition applied();

  /**
   * Decides on the requests of an entry, in turn, and stores all changes and the position in one
   * commit. The log may repeat entries after a restart. For such an entry, nothing changes, and the
   * list is empty.
   *
   * @return a result for each request
   */
  List<Result> apply(LogPosition at, List<Proposal> requests);

  /**
   * Writes the whole state to a new file, while entries are applied. Afterwards, the file and the
   * store are durable, and the log may forget all entries up to the returned position.
   */
  LogPosition writeSnapshot(Path file);

  /**
   * Checks the file, and replaces the whole state by it. After a crash in between, {@link #applied}
   * is (0, 0), and the file must be read again.
   *
   * @throws io.pawl.domain.fault.Fault {@code SNAPSHOT_MALFORMED} or {@code SNAPSHOT_FOREIGN}:
   *     nothing was changed
   */
  void readSnapshot(Path file);
}
