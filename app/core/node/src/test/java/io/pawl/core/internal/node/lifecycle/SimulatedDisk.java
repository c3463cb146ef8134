// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A data directory in memory.
final class SimulatedDisk {
  Optional<MemberIdentity> manifest = Optional.empty();

  /// The files of each member, by its id.
  final Map<String, SimulatedLog> logs = new HashMap<>();

  /// The members that were created on another disk.
  final Set<String> copied = new HashSet<>();

  /// The members that a cleanup must not delete.
  final Set<String> disowned = new HashSet<>();

  /// Returns a bit for each write that some log on one of the disks contains.
  static BigInteger writesOn(Stream<SimulatedDisk> disks) {
    return disks
        .flatMap(disk -> disk.logs.values().stream())
        .map(log -> log.last().writes())
        .reduce(BigInteger.ZERO, BigInteger::or);
  }
}
