// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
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
  ClusterId restoreFromBackup(KeyChange.Bootstrap keys, boolean keepTokens);

  /** The committed rows. */
  OrderedBytes rows();

  @Override
  default void close() {}
}
