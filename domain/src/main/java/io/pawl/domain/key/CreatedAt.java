// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

/// When a key was generated. Members read it from the log entry, never from their own clock.
///
/// @param unixMillis unsigned
public record CreatedAt(long unixMillis) {}
