// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.capacity;

import io.pawl.domain.fault.StoreError;
import io.pawl.domain.log.Result.Refused;
import io.pawl.domain.machine.Priority;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.RowCount;
import java.util.Optional;

/**
 * A member's lack of disk space or memory for more data.
 *
 * @param lowestAdmitted the lowest priority that there is still room for
 */
public record Shortage(StoreError error, String reason, Priority lowestAdmitted) {

  public static Optional<Shortage> of(MemberStatus status) {
    return of(status.member().node(), status.disk(), status.rows());
  }

  static Optional<Shortage> of(String node, DiskSpace disk, Optional<RowCount> rows) {
    return disk.isBelowReserve()
        ? Optional.of(ofDiskSpace(node, disk))
        : rows.filter(it -> !it.hasRoomForWrites()).map(it -> ofMemory(node, it));
  }

  private static Shortage ofDiskSpace(String node, DiskSpace disk) {
    return new Shortage(
        StoreError.DISK_SPACE_LOW,
        "%s has %s bytes of free disk space and reserves %s"
            .formatted(node, disk.free(), disk.reserve()),
        disk.isBelowFloor() ? Priority.REVOCATION : Priority.PURGE);
  }

  private static Shortage ofMemory(String node, RowCount rows) {
    String reason =
        "%s has %s rows and the heap for %s".formatted(node, rows.count(), rows.limit());
    if (rows.count() < rows.limit()) {
      reason += ", but %s rows of overhead take the rest".formatted(rows.total() - rows.count());
    }
    return new Shortage(
        StoreError.ROW_LIMIT_REACHED,
        reason,
        rows.hasRoomForCredentials() ? Priority.CREDENTIAL : Priority.RESTORE);
  }

  boolean admits(Priority priority) {
    return priority.compareTo(lowestAdmitted) >= 0;
  }

  String describe() {
    return "%s, so the cluster accepts only %s%srevocations%s."
        .formatted(
            reason,
            admits(Priority.CREDENTIAL) ? "new and renewed credentials, " : "",
            admits(Priority.RESTORE) ? "restores, " : "",
            admits(Priority.PURGE) ? ", and purges of existing values" : "");
  }

  Refused refusal() {
    return new Refused(error, describe());
  }
}
