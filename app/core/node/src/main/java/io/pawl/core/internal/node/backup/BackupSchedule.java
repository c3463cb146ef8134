// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.backup;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.file.Path;
import java.time.Duration;

/// Where and how often a node writes backups.
///
/// @param keep how many of its own backups it keeps
public record BackupSchedule(Path directory, Duration interval, long keep) {
  public BackupSchedule {
    checkArgument(interval.toSeconds() >= 1, "The backup interval must be at least one second.");
    checkArgument(keep >= 1, "The number of backups to keep must be at least 1.");
  }
}
