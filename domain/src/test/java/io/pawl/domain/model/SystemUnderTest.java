// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.model;

import io.pawl.domain.Command;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.key.ClusterId;
import java.util.List;

/** A state machine and its storage, initially empty. */
public interface SystemUnderTest extends AutoCloseable {

  /** Applies the next log entry and returns one result per proposal. */
  List<Result> apply(List<Proposal> entry);

  /**
   * Takes a backup, initializes a new cluster from it, and continues as that cluster.
   *
   * @param keys the new cluster's first keys
   * @return the id of the cluster that was backed up
   */
  ClusterId restoreFromBackup(Command.Bootstrap keys, boolean keepTokens);

  /** The committed rows. */
  OrderedBytes rows();

  @Override
  default void close() {}
}
