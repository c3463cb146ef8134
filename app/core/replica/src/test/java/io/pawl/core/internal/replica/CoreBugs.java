// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

/// Bugs in Pawl that more than one checker must catch.
public final class CoreBugs {
  /// A restarted member repeats its last registration under the keys of the ring. The registry
  /// takes that for a retry, so the member gets the same epoch again.
  public static final Patch REUSED_EPOCH =
      Patch.of(
              "WriterSessions",
              "Slot slot = slotUnder(key);",
              "Slot slot = slotUnder(key); var last = slot.row().filter(row -> keys.contains(key));")
          .and(
              Patch.of(
                  "WriterSessions",
                  "nextEpoch(slot.row()), entropy.incarnation()",
                  """
                  last.map(WriterRow::lastEpoch).orElse(nextEpoch(slot.row())),
                  last.map(WriterRow::incarnation).orElse(entropy.incarnation())
                  """));

  /// The registry grants a clone the epoch of its original.
  public static final Patch ACCEPTED_CLONE =
      Patch.of("WriterRegistry", "new Cloned(row)", "new Replayed(row)");

  /// A lookup reads the current version of its row, instead of the one in its function's state.
  public static final Patch MIXED_STATES =
      Patch.of("Readers", "read(() -> view.find(key))", "read(() -> store.view().find(key))");

  /// Each scan reads the current rows, instead of those in its function's state.
  public static final Patch MIXED_SCANS =
      Patch.of("Readers", "view.rows(range, direction)", "store.view().rows(range, direction)");

  /// A commit does not check its reads, so transactions overwrite each other's updates.
  public static final Patch LOST_UPDATES = Patch.of("Commit", "read.holdsIn(tx)", "true");

  /// A transaction commits without its removals.
  public static final Patch DROPPED_REMOVALS =
      Patch.of("transaction/Run", "writable().addWrite(key, Optional.empty());", "");

  /// No watch learns of a change.
  public static final Patch MISSED_CHANGES =
      Patch.of("LocalTransactions", "triggers.fire(rows.navigableKeySet());", "");

  /// A retried request is applied again.
  public static final Patch NO_DEDUPLICATION =
      Patch.of("StateMachine", "return ResultTable.get(state, id);", "return Optional.empty();");

  /// An envelope holds the plaintext in place of the ciphertext.
  public static final Patch NO_ENCRYPTION =
      Patch.of(
              "Sealer",
              "return envelope;",
              """
              System.arraycopy(plaintext, 0, envelope, Envelope.HEADER_LENGTH, plaintext.length);
              return envelope;
              """)
          .and(
              Patch.of(
                  "Opener",
                  "throw CoreError.INTEGRITY.fault(\"Authentication failed under key %s.\", parts.dek());",
                  "return parts.ciphertext().prefix(envelope.length() - Envelope.OVERHEAD).toArray();"));

  private CoreBugs() {}
}
