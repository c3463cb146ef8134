// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.transition;

import io.pawl.campaign.check.Workload;
import java.util.List;

/// Something that a cluster goes through, and that faults interrupt. An instance is used once.
public interface Transition {

  /// Runs before the faults.
  default void prepare() {}

  /// Selects what the clients do meanwhile. The usual workloads are verified afterwards anyway.
  default List<Workload> load(List<Workload> usual) {
    return usual;
  }

  /// Goes through the transition, and fires the trigger on the way. Keeps running during the
  /// faults, and must return once they have ended.
  void perform(Trigger trigger);

  /// Runs once the cluster has recovered.
  default void conclude() {}
}
