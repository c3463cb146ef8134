// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/// The result of a request, as its caller sees it: done, refused or unknown. [StoredResult] is the
/// form that the state keeps. [Done] serves as both.
public sealed interface Result {

  /// The request took effect.
  ///
  /// @param revision the revision at which it took effect
  /// @param writer present if the command was a registration
  record Done(long revision, Optional<RegisteredWriter> writer) implements Result, StoredResult {
    public Done(long revision) {
      this(revision, Optional.empty());
    }

    @Override
    public Result toResult() {
      return this;
    }

    @Override
    public Bytes encode() {
      ByteWriter out = new ByteWriter();
      return writer
          .map(it -> out.u8(it.kind()).u64(revision).bytes(it.row()))
          .orElseGet(() -> out.u8(DONE).u64(revision))
          .toBytes();
    }
  }

  /// What the writer registry has accepted.
  ///
  /// @param kind [StoredResult#INSERTED], [StoredResult#ADVANCED] or [StoredResult#REPLAYED]
  /// @param row the writer's row in the registry, encoded
  record RegisteredWriter(int kind, Bytes row) {}

  /// The request changed nothing. The detail is a human-readable message, and is never stored.
  record Refused(Sentinel sentinel, String detail) implements Result {}

  /// The request may or may not take effect, because the leader changed or its response was lost.
  /// It is safe to retry with the same id, on any member.
  record Unknown() implements Result {}

  /// Returns this result if it is [Done].
  ///
  /// @throws Fault if the request was refused, or its outcome is unknown
  default Done orThrow() {
    return switch (this) {
      case Done done -> done;
      case Refused refused -> throw new Fault(refused.sentinel(), refused.detail());
      case Unknown _ -> throw CoreError.OUTCOME_UNKNOWN.fault("No member responded in time.");
    };
  }
}
