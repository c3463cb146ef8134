// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

/// What [Keys#rekey(java.util.function.Consumer)] is doing. A replacement of the KEK has the same
/// stages.
///
/// @param remaining how many keys this stage has left. 0 in the last two stages
public record RekeyProgress(Stage stage, long remaining) {

  /// The parts of a rekey, in order. A stage with nothing to do is skipped.
  public enum Stage {
    /// New keys become active.
    ROTATING,
    /// The logs are compacted, and the old keys are removed from the key ring.
    RETIRING,
    /// Every member replaces its log, its snapshot and its store with new files.
    ERASING,
    /// Every member has confirmed.
    DONE
  }
}
