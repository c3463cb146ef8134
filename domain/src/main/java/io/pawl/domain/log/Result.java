// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.log;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.RegistrationOutcome.Accepted;
import io.pawl.domain.writer.StoredRowCodec;
import java.util.Optional;

/** The result of a request: done, refused or unknown. */
public sealed interface Result {

  /**
   * The request took effect.
   *
   * @param revision the revision at which it took effect
   * @param version the version of whatever the command changed, or 0 if that has none
   * @param registration the registry's outcome, if the command was a registration
   */
  record Done(long revision, long version, Optional<Accepted> registration)
      implements Result, StoredResult {
    public Done(long revision, long version) {
      this(revision, version, Optional.empty());
    }

    public static Done registered(long revision, Accepted outcome) {
      return new Done(revision, 0, Optional.of(outcome));
    }

    @Override
    public Result toResult() {
      return this;
    }

    @Override
    public Bytes encode() {
      ByteWriter out = new ByteWriter();
      if (registration.isEmpty()) {
        return out.u8(1).u64(revision).u64(version).toBytes();
      }
      Accepted outcome = registration.get();
      int kind =
          switch (outcome.acceptance()) {
            case INSERTED -> 3;
            case ADVANCED -> 4;
            case REPLAYED -> 5;
          };
      return out.u8(kind).u64(revision).bytes(StoredRowCodec.encodeValue(outcome.row())).toBytes();
    }
  }

  /** The request changed nothing. The detail is a human-readable message, and is never stored. */
  record Refused(Sentinel sentinel, String detail) implements Result {}

  /**
   * The request may or may not take effect, because the leader changed or its response was lost. It
   * is safe to retry with the same id, on any member.
   */
  record Unknown() implements Result {}

  /**
   * Returns this result if it is {@link Done}.
   *
   * @throws Fault if the request was refused, or its outcome is unknown
   */
  default Done orThrow() {
    if (this instanceof Done done) {
      return done;
    }
    throw this instanceof Refused refused
        ? new Fault(refused.sentinel(), refused.detail())
        : CoreError.OUTCOME_UNKNOWN.fault("No member responded in time.");
  }
}
