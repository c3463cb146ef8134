// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import com.google.common.collect.ImmutableList;
import io.pawl.campaign.check.DataFiles;
import io.pawl.campaign.cluster.Disk;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.WallClock;
import io.pawl.core.harness.Network;
import io.pawl.core.internal.replica.FileDamage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/// What can go wrong with one member.
enum FaultKind {
  /// SIGKILL. The page cache survives.
  KILL,
  /// SIGSTOP, like a long garbage collection or a suspended virtual machine.
  PAUSE,
  /// All traffic between the member and the others stalls.
  PARTITION,
  /// The connections that the others open stall, but the member's own ones work.
  INBOUND_PARTITION,
  /// The connections that the member opens stall, but the others' ones work.
  OUTBOUND_PARTITION,
  /// The member receives everything, but nothing that it sends arrives.
  MUTE,
  /// Every connection between the member and the others is reset.
  RESET,
  /// The member's links take about as long as some timeout to carry a mebibyte.
  SLOW_LINK,
  /// Another program takes every free block.
  FULL_DISK,
  /// Writes and syncs block.
  FROZEN_DISK,
  /// Every write takes about as long as some timeout.
  SLOW_DISK,
  /// Every write takes most of a second, which is still fast enough to serve requests.
  BUSY_DISK,
  /// All I/O fails while the process keeps running, until the machine reboots.
  FAILING_DISK,
  /// The process dies, and everything that it has not synced is lost.
  POWER_CUT,
  /// One file gets a flipped bit or a zeroed block, or is truncated or deleted. A kill follows.
  CORRUPTION,
  CLOCK_AHEAD,
  CLOCK_BEHIND;

  /// The timeouts of an election, an entry, a relay, a proposal, a leader and a transfer.
  private static final ImmutableList<Integer> TIMEOUT_MILLIS =
      ImmutableList.of(600, 1000, 2000, 3000, 4000, 8000);

  /// Ends a fault.
  interface Remedy {
    void apply();
  }

  /// Injects this fault.
  ///
  /// @param inMinority whether a majority of the members is unaffected
  Remedy inject(Machine member, Network network, boolean inMinority, Random random) {
    int index = member.index();
    return switch (this) {
      case KILL -> kill(member);
      case PAUSE -> pause(member);
      case PARTITION -> network.stall(flow -> flow.involves(index))::remove;
      case INBOUND_PARTITION ->
          network.stall(flow -> flow.involves(index) && flow.initiator() != index)::remove;
      case OUTBOUND_PARTITION -> network.stall(flow -> flow.initiator() == index)::remove;
      case MUTE -> network.stall(flow -> flow.sender() == index)::remove;
      case RESET -> network.reset(flow -> flow.involves(index))::remove;
      case SLOW_LINK -> throttle(member, network, nearTimeout(random));
      case FULL_DISK -> fill(member.disk());
      case FROZEN_DISK -> freeze(member.disk());
      case SLOW_DISK -> slowDown(member, nearTimeout(random));
      case BUSY_DISK -> slowDown(member, Duration.ofMillis(random.nextInt(700, 900)));
      case FAILING_DISK -> failDisk(member);
      case POWER_CUT -> cutPower(member);
      case CORRUPTION -> corrupt(member, random);
      case CLOCK_AHEAD -> shift(member.clock(), clockError(inMinority));
      case CLOCK_BEHIND -> shift(member.clock(), clockError(inMinority).negated());
    };
  }

  boolean needsPeers() {
    return switch (this) {
      case PARTITION, INBOUND_PARTITION, OUTBOUND_PARTITION, MUTE, RESET, SLOW_LINK, CORRUPTION ->
          true;
      default -> false;
    };
  }

  /// Whether the fault takes several delays, each as long as a timeout, to have its effect.
  boolean isGradual() {
    return this == SLOW_LINK || this == SLOW_DISK;
  }

  /// Whether the data survives only if the other members have a copy of it.
  boolean destroysData() {
    return this == CORRUPTION;
  }

  /// Whether a healthy majority must accept writes. One full disk stops them by design.
  boolean isTolerated() {
    return this != FULL_DISK;
  }

  /// How far a clock is set wrong. No guarantee depends on the time of day, so these are simply
  /// large.
  private static Duration clockError(boolean inMinority) {
    return Duration.ofDays(inMinority ? 60 : 10);
  }

  private static Remedy kill(Machine member) {
    member.service().kill();
    return member.service()::start;
  }

  private static Remedy pause(Machine member) {
    member.service().signal("STOP");
    return () -> member.service().signal("CONT");
  }

  private static Remedy fill(Disk disk) {
    disk.fill();
    return disk::free;
  }

  private static Remedy freeze(Disk disk) {
    disk.freeze();
    return disk::thaw;
  }

  /// Returns between half of one of the timeouts, and one and a half times it.
  private static Duration nearTimeout(Random random) {
    return Duration.ofMillis(
        Math.round(pick(TIMEOUT_MILLIS, random) * random.nextDouble(0.5, 1.5)));
  }

  private static Remedy slowDown(Machine member, Duration delay) {
    member.service().note("a write takes %s ms".formatted(delay.toMillis()));
    member.disk().slowDown(delay);
    return member.disk()::thaw;
  }

  private static Remedy throttle(Machine member, Network network, Duration perMebibyte) {
    member.service().note("a mebibyte takes %s ms".formatted(perMebibyte.toMillis()));
    double bytesPerSecond = (1 << 20) * 1000.0 / perMebibyte.toMillis();
    return network.throttle(flow -> flow.involves(member.index()), bytesPerSecond)::remove;
  }

  private static Remedy failDisk(Machine member) {
    member.disk().fail();
    return () -> {
      member.service().kill();
      member.disk().remount();
      member.service().start();
    };
  }

  private static Remedy cutPower(Machine member) {
    member.service().kill();
    return failDisk(member);
  }

  /// The member keeps running meanwhile, so its scrub may get there first.
  private static Remedy corrupt(Machine member, Random random) {
    List<Path> files = DataFiles.list(member.data());
    List<Path> segments = files.stream().filter(it -> it.toString().contains("/log_")).toList();
    List<Path> targets = random.nextBoolean() && !segments.isEmpty() ? segments : files;
    try {
      member
          .service()
          .note(pick(List.of(FileDamage.values()), random).inflict(pick(targets, random), random));
    } catch (NoSuchFileException purged) {
      return corrupt(member, random);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return () -> kill(member).apply();
  }

  private static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static Remedy shift(WallClock clock, Duration offset) {
    clock.setOffset(offset);
    return () -> clock.setOffset(Duration.ZERO);
  }
}
