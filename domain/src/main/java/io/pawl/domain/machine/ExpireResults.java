// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.Optional;

/// Shrinks the [ResultTable], which keeps the result of each request so that a retry is not applied
/// twice. The state machine has no clock, so the leader chooses which revisions expire. A wrong
/// choice can get a request refused, but never applied twice.
///
/// A revision expires in two steps. One command starts to refuse the [request ids][RequestId] that
/// name it, and a later command removes their results.
///
/// ```
/// 1f expire    refuse_before u64 | remove_before u64
/// ```
///
/// @param refuseBefore the oldest revision that a request id may name from now on
/// @param removeBefore results are removed if their ids name a revision before this one. An earlier
///   log entry must already have stopped accepting those ids. Otherwise, such a result could be
///   stored in the same entry as this command, where the removal's scan would miss it
public record ExpireResults(long refuseBefore, long removeBefore) implements Command {
  /// The most results that one command removes. It is small, because reads and writes wait while a
  /// batch is applied.
  ///
  /// The command is proposed only if it has a full batch to expire. It stores a result of its own,
  /// so an idle cluster would otherwise never stop writing.
  private static final int BATCH_SIZE = 250;

  /// An estimate of the heap that removing one result takes.
  private static final int BYTES_PER_RESULT = 256;

  public ExpireResults {
    checkArgument(
        0 <= removeBefore && removeBefore <= refuseBefore,
        "Only the results of refused ids can be removed.");
  }

  /// Returns the next step toward dropping the results before a revision, or empty if too few are
  /// left to be worth an entry. The step refuses the ids before that revision, and removes the
  /// results of ids that are refused already. Scans the store.
  public static Optional<ExpireResults> next(State state, long before) {
    long oldest = ResultTable.oldestRetained(state);
    ExpireResults step = new ExpireResults(Math.max(before, oldest), oldest);
    boolean hasFullBatch =
        ResultTable.keysBefore(state, step.refuseBefore(), BATCH_SIZE).size() == BATCH_SIZE;
    return hasFullBatch ? Optional.of(step) : Optional.empty();
  }

  @Override
  public StoredResult decide(CommandTransaction tx) {
    // Keep accepting ids that name the current revision. Otherwise, every later proposal would be
    // refused.
    ResultTable.refuseBefore(tx, Math.min(refuseBefore, tx.revision()));
    ResultTable.removeBefore(tx, Math.min(removeBefore, tx.revision()), BATCH_SIZE);
    return tx.done();
  }

  @Override
  public int applyWeight() {
    return BATCH_SIZE * BYTES_PER_RESULT;
  }

  @Override
  public Priority priority() {
    return Priority.REMOVAL;
  }

  @Override
  public void writeTo(ByteWriter out) {
    out.u8(Opcode.EXPIRE_RESULTS.code()).u64(refuseBefore).u64(removeBefore);
  }

  public static ExpireResults read(ByteReader in) {
    return new ExpireResults(in.u64("refuse_before"), in.u64("remove_before"));
  }
}
