// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/**
 * The generation of commands, rows and rules that a cluster uses (ADR 0065). It is part of the
 * replicated state, and only increases. A release runs at the versions from {@link #MINIMUM} to
 * {@link #SUPPORTED}, and behaves like the previous release until the cluster version has been
 * raised. It cannot apply the log entries of an earlier version (ADR 0109).
 */
public record ClusterVersion(int value) {
  /** The version of an empty state, and of a backup from Pawl 1.0. */
  public static final ClusterVersion INITIAL = new ClusterVersion(1);

  /** The version of Pawl 4.0. */
  public static final ClusterVersion V5 = new ClusterVersion(5);

  /** The version of Pawl 5.0, which records the KEK and erases retired keys. */
  public static final ClusterVersion V6 = new ClusterVersion(6);

  /** The lowest version at which this release runs a cluster. */
  public static final ClusterVersion MINIMUM = V5;

  /** The highest version of this release, at which a new cluster starts. */
  public static final ClusterVersion SUPPORTED = V6;

  public ClusterVersion {
    checkArgument(value >= 1 && value <= 0xffff, "Invalid cluster version %s.", value);
  }

  /**
   * Decodes a stored cluster version. Files from Pawl 3.0, which had version 4, keep the
   * application's own version in the high byte.
   */
  public static ClusterVersion ofStored(int number) {
    return new ClusterVersion((number & 0xff) == 4 ? 4 : number);
  }

  public static ClusterVersion read(ByteReader in) {
    return new ClusterVersion(in.u16("cluster_version"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.u16(value);
  }

  /**
   * Checks that this release can run a cluster of this version.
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

  public boolean isAfter(ClusterVersion other) {
    return value > other.value;
  }

  public boolean isAtLeast(ClusterVersion other) {
    return value >= other.value;
  }

  public ClusterVersion max(ClusterVersion other) {
    return isAfter(other) ? this : other;
  }

  /**
   * Checks that this release can work with data of this version.
   *
   * @param subject what has this version, as the start of a sentence
   * @throws Fault {@code RELEASE_TOO_OLD}
   */
  public void requireSupported(String subject) {
    if (isAfter(SUPPORTED)) {
      throw CoreError.RELEASE_TOO_OLD.fault(
          "%s requires cluster version %s, but this release supports only %s.",
          subject, this, SUPPORTED);
    }
  }

  @Override
  public String toString() {
    return Integer.toString(value);
  }
}
