// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

/**
 * The time at which a member generated a key. Replicas read it from the log entry and never from
 * their own clock. Entries of version 1 do not have it.
 */
public sealed interface CreatedAt {

  /** Unsigned milliseconds since 1970 in UTC. */
  record Recorded(long unixMillis) implements CreatedAt {}

  record Unrecorded() implements CreatedAt {}

  CreatedAt UNRECORDED = new Unrecorded();
}
