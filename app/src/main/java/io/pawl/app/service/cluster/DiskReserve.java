// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.cluster;

import com.google.common.primitives.Longs;
import io.pawl.domain.Command;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.StateMachine;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Keeps free disk space in reserve, so that clients cannot fill the disk and halt every member at
 * once. Deletions may use the reserve.
 *
 * @param bytes the free space below which the leader refuses new values
 * @param free the free space now, in bytes
 */
public record DiskReserve(long bytes, LongSupplier free) {
  /** An engine can write a lot at once, and so can a snapshot. */
  private static final long MIN_DEFAULT_BYTES = 512L << 20;

  private static final long MAX_DEFAULT_BYTES = 4L << 30;

  /** A twentieth of the disk, between 512 MiB and 4 GiB, but at most half of a small disk. */
  public static long defaultFor(long diskBytes) {
    return Math.min(
        diskBytes / 2,
        Longs.constrainToRange(diskBytes / 20, MIN_DEFAULT_BYTES, MAX_DEFAULT_BYTES));
  }

  /** Runs on the leader, for every proposal. Returns a result if it must not be appended. */
  public Optional<Result> admit(Proposal proposal, OrderedBytes state) {
    if (!needsSpace(proposal.command()) || free.getAsLong() >= bytes) {
      return Optional.empty();
    }
    String detail =
        "The leader accepts only deletions: it has %s bytes of free disk space, and reserves %s."
            .formatted(free.getAsLong(), bytes);
    // An earlier attempt may have taken effect while there was more space.
    return StateMachine.settled(new State(state), proposal)
        .or(() -> Optional.of(new Result.Refused(Sentinel.DISK_SPACE_LOW, detail)));
  }

  private static boolean needsSpace(Command command) {
    return command instanceof Command.Write write
        && !write.changes().stream().allMatch(it -> it instanceof Delete || it instanceof Mark);
  }
}
