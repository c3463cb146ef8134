// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.TimeArguments;
import java.time.Duration;

/// The schedule of key rotations, as `pawl keys list` and `pawl rotate --every` print it.
///
/// @param rotationPeriodSeconds the age at which the active keys are rotated, or 0 if they are not
record RotationSchedule(long rotationPeriodSeconds) {
  @Override
  public String toString() {
    return rotationPeriodSeconds == 0
        ? "scheduled rotation: off"
        : "scheduled rotation: every "
            + TimeArguments.format(Duration.ofSeconds(rotationPeriodSeconds));
  }
}
