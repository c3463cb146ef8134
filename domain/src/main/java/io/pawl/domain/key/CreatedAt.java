// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

/**
 * When a key was generated. Members read it from the log entry, never from their own clock. Version
 * 1 entries do not record it.
 */
public sealed interface CreatedAt {

  /** Unix milliseconds, unsigned. */
  record Recorded(long unixMillis) implements CreatedAt {}

  record Unrecorded() implements CreatedAt {}

  CreatedAt UNRECORDED = new Unrecorded();
}
