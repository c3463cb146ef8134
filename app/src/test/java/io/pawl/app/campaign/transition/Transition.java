// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.campaign.transition;

/** Something that a cluster goes through, and that faults interrupt. An instance is used once. */
public interface Transition {

  /** Runs before the faults. */
  default void prepare() {}

  /**
   * Goes through the transition, and fires the trigger on the way. Keeps running during the faults,
   * and must return once they have ended.
   */
  void perform(Trigger trigger);

  /** Runs once the cluster has recovered. */
  default void conclude() {}
}
