// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.log;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/**
 * The generation of commands, rows and rules that a cluster uses (ADR 0065). It is part of the
 * replicated state, and only increases. A release runs at the versions from {@link #MINIMUM} to
 * {@link #SUPPORTED}, and behaves like an older release until the cluster version has been raised.
 * It still applies the entries of earlier versions, which an upgraded cluster's log may start with.
 *
 * @param value the core's version in the low byte, and the {@linkplain #ofApplication
 *     application's} in the high byte. Each advances on its own, so versions are only partially
 *     ordered
 */
public record ClusterVersion(int value) {
  /** The version of Pawl 1.0, and of an empty state. */
  public static final ClusterVersion INITIAL = new ClusterVersion(1);

  /** The version of Pawl 1.1. */
  public static final ClusterVersion V2 = new ClusterVersion(2);

  /** The version of Pawl 2.0. */
  public static final ClusterVersion V3 = new ClusterVersion(3);

  /** The lowest version at which this release runs a cluster. */
  public static final ClusterVersion MINIMUM = V3;

  /** The version of Pawl 3.0. */
  public static final ClusterVersion V4 = new ClusterVersion(4);

  /** The version of Pawl 4.0, which adds transactions. */
  public static final ClusterVersion V5 = new ClusterVersion(5);

  /** The highest version of the core. A member supports that of its catalog. */
  public static final ClusterVersion SUPPORTED = V5;

  public ClusterVersion {
    checkArgument(value >= 1 && value <= 0xffff, "Invalid cluster version %s.", value);
  }

  /**
   * A version of an application's own commands and rules, which start at 0. It implies {@link #V4},
   * the first that can carry it.
   */
  public static ClusterVersion ofApplication(int version) {
    checkArgument(version >= 0 && version <= 0xff, "An application version must be from 0 to 255.");
    return of(V4.core(), version);
  }

  private static ClusterVersion of(int core, int application) {
    return new ClusterVersion(application << Byte.SIZE | core);
  }

  public int core() {
    return value & 0xff;
  }

  public int application() {
    return value >> Byte.SIZE;
  }

  public static ClusterVersion read(ByteReader in) {
    return new ClusterVersion(in.u16("cluster_version"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.u16(value);
  }

  /**
   * Checks that this version is at least the {@link #MINIMUM}.
   *
   * @param subject what has this version, as the start of a sentence
   * @throws Fault {@code CLUSTER_TOO_OLD}
   */
  public void requireMinimum(String subject) {
    if (MINIMUM.isAfter(this)) {
      throw CoreError.CLUSTER_TOO_OLD.fault(
          "%s has not reached cluster version %s.", subject, MINIMUM);
    }
  }

  /** Whether either part is higher than the other's. Two versions can each be after the other. */
  public boolean isAfter(ClusterVersion other) {
    return !other.isAtLeast(this);
  }

  public boolean isAtLeast(ClusterVersion other) {
    return core() >= other.core() && application() >= other.application();
  }

  /** The lowest version that is at least both. */
  public ClusterVersion max(ClusterVersion other) {
    return of(Math.max(core(), other.core()), Math.max(application(), other.application()));
  }

  /**
   * Checks that this release can work with data of this version.
   *
   * @param subject what has this version, as the start of a sentence
   * @throws Fault {@code RELEASE_TOO_OLD}
   */
  public void requireSupported(String subject, ClusterVersion supported) {
    if (isAfter(supported)) {
      throw CoreError.RELEASE_TOO_OLD.fault(
          "%s requires cluster version %s, but this release supports only %s.",
          subject, this, supported);
    }
  }

  @Override
  public String toString() {
    return application() == 0
        ? Integer.toString(value)
        : "%s (application %s)".formatted(core(), application());
  }
}
