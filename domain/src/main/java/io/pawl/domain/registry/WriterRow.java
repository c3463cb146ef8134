// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;

/// The registry's record for one key and slot: the node that owns the slot, the first and latest
/// epochs that it registered, and the incarnation that registered the latest.
public record WriterRow(
    NodeId owner, LocalEpoch firstEpoch, LocalEpoch lastEpoch, Incarnation incarnation) {

  public WriterRow {
    checkArgument(
        !firstEpoch.isAfter(lastEpoch),
        "The first epoch (%s) is after the last (%s).",
        firstEpoch,
        lastEpoch);
  }

  /// The row of a slot after its first registration.
  public static WriterRow first(Registration registration) {
    return new WriterRow(
        registration.node(),
        registration.epoch(),
        registration.epoch(),
        registration.incarnation());
  }

  /// This row after its owner has registered a higher epoch.
  public WriterRow advancedBy(Registration registration) {
    return new WriterRow(owner, firstEpoch, registration.epoch(), registration.incarnation());
  }

  @Override
  public String toString() {
    return "node %s, epochs %s to %s, incarnation %s"
        .formatted(owner, firstEpoch, lastEpoch, incarnation);
  }
}
