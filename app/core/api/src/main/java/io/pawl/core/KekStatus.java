// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.util.List;

/// Which key encryption keys (KEKs) a cluster needs. Each is named by its [ID][KekSource#id].
///
/// @param current wraps the cluster's keys. It alone opens every backup that is taken now
/// @param stillNeeded replaced KEKs that a member may need until [Keys#replaceKek()] has succeeded
/// @param released replaced KEKs that no member needs, newest first. Each is needed only for the
///   backups from before it was replaced
public record KekStatus(String current, List<String> stillNeeded, List<String> released) {
  public KekStatus {
    stillNeeded = List.copyOf(stillNeeded);
    released = List.copyOf(released);
  }
}
