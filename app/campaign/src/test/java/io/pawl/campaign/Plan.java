// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import java.util.List;

/// The life of one cluster.
///
/// @param number its position in the schedule, from 1
/// @param engines the storage engine of each member
public record Plan(int number, List<String> engines, boolean tls, List<Round> rounds) {

  @Override
  public String toString() {
    return "Cluster %s: %s, %s TLS".formatted(number, engines, tls ? "with" : "without");
  }
}
