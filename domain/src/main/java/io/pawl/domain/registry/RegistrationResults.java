// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static io.pawl.domain.fault.CoreError.EPOCH_ROLLBACK;
import static io.pawl.domain.fault.CoreError.SLOT_TAKEN;
import static io.pawl.domain.fault.CoreError.WRITER_CLONED;

import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.registry.RegistrationOutcome.Accepted;
import io.pawl.domain.registry.RegistrationOutcome.Advanced;
import io.pawl.domain.registry.RegistrationOutcome.Cloned;
import io.pawl.domain.registry.RegistrationOutcome.Denied;
import io.pawl.domain.registry.RegistrationOutcome.EpochRollback;
import io.pawl.domain.registry.RegistrationOutcome.Inserted;
import io.pawl.domain.registry.RegistrationOutcome.Replayed;
import io.pawl.domain.registry.RegistrationOutcome.SlotCollision;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.function.Supplier;

/// Turns the outcome of a registration into the result that its writer receives, and back.
public final class RegistrationResults {
  private RegistrationResults() {}

  /// Returns `Done` if the writer may use its epoch, and a refusal otherwise.
  ///
  /// @param revision when the registration was decided
  public static StoredResult of(
      long revision, Registration registration, RegistrationOutcome outcome) {
    return switch (outcome) {
      case Accepted accepted -> of(revision, accepted);
      case Denied denied -> refusal(registration, denied);
    };
  }

  public static Result.Done of(long revision, Accepted outcome) {
    int kind =
        switch (outcome) {
          case Inserted _ -> StoredResult.INSERTED;
          case Advanced _ -> StoredResult.ADVANCED;
          case Replayed _ -> StoredResult.REPLAYED;
        };
    Bytes row = StoredRowCodec.encodeValue(outcome.row());
    return new Result.Done(revision, Optional.of(new Result.RegisteredWriter(kind, row)));
  }

  /// The numbers must be in the order of the labels that [RefusalCode] declares for them.
  private static Refusal refusal(Registration registration, Denied outcome) {
    return Refusal.of(
        outcome.code(),
        registration.node().bits(),
        registration.dek().value(),
        registration.epoch().value(),
        outcome.row().owner().bits(),
        outcome.row().lastEpoch().value());
  }

  /// Refuses a registration under a key that is unknown, or is not one that writers use.
  public static Refusal unknownKey(Registration registration) {
    return Refusal.of(
        RefusalCode.WRITER_KEY_UNKNOWN, registration.node().bits(), registration.dek().value());
  }

  /// The inverse of [#of], for the result of a [Register].
  ///
  /// @param currentRow reads the slot's row, which a refusal does not carry
  /// @throws io.pawl.domain.fault.Fault if the result is unknown, or a refusal that
  ///   [WriterRegistry] did not decide
  public static RegistrationOutcome outcomeOf(Result result, Supplier<WriterRow> currentRow) {
    return switch (result) {
      case Refused refused when refused.sentinel() == EPOCH_ROLLBACK ->
          new EpochRollback(currentRow.get());
      case Refused refused when refused.sentinel() == SLOT_TAKEN ->
          new SlotCollision(currentRow.get());
      case Refused refused when refused.sentinel() == WRITER_CLONED -> new Cloned(currentRow.get());
      default -> outcomeOf(result.orThrow());
    };
  }

  public static Accepted outcomeOf(Result.Done result) {
    Result.RegisteredWriter writer = result.writer().orElseThrow();
    WriterRow row = Rows.parse(writer.row(), StoredRowCodec::readValue);
    return switch (writer.kind()) {
      case StoredResult.INSERTED -> new Inserted(row);
      case StoredResult.ADVANCED -> new Advanced(row);
      case StoredResult.REPLAYED -> new Replayed(row);
      default -> throw new IllegalArgumentException("Not the result of a registration.");
    };
  }
}
