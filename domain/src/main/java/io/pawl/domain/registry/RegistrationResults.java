// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.registry.RegistrationOutcome.Accepted;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/** Encodes an accepted registration in its command's stored result. */
public final class RegistrationResults {
  private static final int INSERTED = 3;
  private static final int ADVANCED = 4;
  private static final int REPLAYED = 5;

  private RegistrationResults() {}

  public static Result.Done of(long revision, Accepted outcome) {
    int kind =
        switch (outcome.acceptance()) {
          case INSERTED -> INSERTED;
          case ADVANCED -> ADVANCED;
          case REPLAYED -> REPLAYED;
        };
    Bytes row = StoredRowCodec.encodeValue(outcome.row());
    return new Result.Done(revision, Optional.of(new Result.RegisteredWriter(kind, row)));
  }

  /** The inverse of {@link #of}, for the result of a {@link Register}. */
  public static Accepted outcomeOf(Result.Done result) {
    Result.RegisteredWriter writer = result.writer().orElseThrow();
    WriterRow row = Rows.parse(writer.row(), StoredRowCodec::readValue);
    return switch (writer.kind()) {
      case INSERTED -> new RegistrationOutcome.Inserted(row);
      case ADVANCED -> new RegistrationOutcome.Advanced(row);
      case REPLAYED -> new RegistrationOutcome.Replayed(row);
      default -> throw new IllegalArgumentException("Not the result of a registration.");
    };
  }
}
