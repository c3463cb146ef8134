// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/// Identifies a request across its retries. In its encoding, `seen u64 | digest 16`, the first
/// field is `seenRevision`, and the second is `high` and `low`.
///
/// @param seenRevision a revision that the caller had seen before its first attempt, from which the
///   state machine can tell whether it still retains the result
/// @param high the first half of 128 bits that no other request has
/// @param low the second half
public record RequestId(long seenRevision, long high, long low) {

  public RequestId {
    checkArgument(seenRevision >= 0, "Negative revision %s.", seenRevision);
  }

  /// Creates an id that names no revision, for an applier that retains no results.
  public RequestId(long high, long low) {
    this(0, high, low);
  }

  public static RequestId read(ByteReader in) {
    return new RequestId(in.u64("seen"), in.u64("digest"), in.u64("digest"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.u64(seenRevision).u64(high).u64(low);
  }
}
