// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.EnvelopeOwner;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.CoreRefusal;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.state.RestoreSurvivor;
import io.pawl.secrets.server.state.restore.Restore.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A step of a restore. Every step after the first names its restore, so one that is delayed or
 * repeated does no harm.
 *
 * <pre>
 * command   opcode u8 = 1b | version u8 = 2 | change
 * change    begin 1
 *           stage 2   id u64 | number u64 | is_last u8 | [backup_revision u64]
 *                     | rows, each: key_len u32 | key | row_len u32 | row
 *           step 3    id u64 | action u8: freeze 1, commit 2, abandon 3, advance 4
 *           merge 4   id u64 | id u64 of each kept mount; from cluster version 4
 * </pre>
 */
public sealed interface RestoreChange extends Command, RestoreSurvivor {
  int OPCODE = 0x1b;

  @Override
  default Priority priority() {
    return Priority.RESTORE;
  }

  /** Begins a restore, whose id is the revision of this command. */
  record Begin() implements RestoreChange {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<DekId> key = KeyTable.activeStorageKey(tx);
      if (key.isEmpty()) {
        return Refusal.of(CoreRefusal.NOT_BOOTSTRAPPED);
      }
      long id = tx.newRevision();
      RestoreTable.put(tx, new Restore(id, key.get(), Phase.STAGING, id, 0));
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(1);
    }
  }

  /**
   * Stages the next batch of the backup's rows.
   *
   * @param number counts from 0
   * @param backupRevision present in the last batch
   * @param envelopes those in the rows, all under the restore's key
   */
  record Stage(
      long id,
      long number,
      Optional<Long> backupRevision,
      List<Row> rows,
      List<BoundEnvelope> envelopes)
      implements RestoreChange {
    /** No cluster gets this far, and revisions that start here cannot overflow. */
    private static final long MAX_REVISION = 1L << 53;

    /** Checks that the rows are well-formed, and that a restore may write them. */
    public static Stage of(
        long id, long number, Optional<Long> backupRevision, List<Row> rows, Slices slices) {
      checkArgument(backupRevision.orElse(0L) <= MAX_REVISION, "The revision is too high.");
      List<BoundEnvelope> envelopes = new ArrayList<>();
      for (Row row : rows) {
        Optional<TableSpec> table =
            slices.tableOf(row.key()).filter(it -> isRestored(it, /* keepCredentials= */ true));
        checkArgument(table.isPresent(), "A restore must only write data and credentials.");
        var unused = table.get().decode(row.key(), row.value());
        for (EnvelopeOwner slice : slices.implementing(EnvelopeOwner.class)) {
          slice.envelopeIn(row.key(), row.value()).ifPresent(envelopes::add);
        }
      }
      return new Stage(id, number, backupRevision, List.copyOf(rows), List.copyOf(envelopes));
    }

    /** Whether the backup's rows of a table are staged. */
    public static boolean isRestored(TableSpec table, boolean keepCredentials) {
      return table.content() == TableSpec.Content.DATA
          || (table.content() == TableSpec.Content.CREDENTIALS && keepCredentials);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      return ifUndecided(tx, id, restore -> stage(tx, restore));
    }

    private StoredResult stage(CommandTransaction tx, Restore restore) {
      if (number < RestoreTable.batchesStaged(tx)) {
        return tx.done();
      }
      if (number > RestoreTable.batchesStaged(tx) || restore.phase() != Phase.STAGING) {
        return Refusal.of(RestoreRefusal.RESTORE_STEP_UNEXPECTED, id);
      }
      if (KeyTable.refusalUnlessActive(tx, restore.key()).isPresent()) {
        return Refusal.of(RestoreRefusal.RESTORE_KEY_ROTATED);
      }
      RestoreTable.addBatch(tx, rows);
      tx.add(RestoreTable.ENVELOPES, envelopes.size());
      Phase next = backupRevision.isPresent() ? Phase.STAGED : Phase.STAGING;
      RestoreTable.put(
          tx, new Restore(id, restore.key(), next, tx.newRevision(), backupRevision.orElse(0L)));
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(2).u64(id).u64(number);
      Row.writeAll(out.optional(backupRevision, out::u64), rows);
    }

    /** Omits the rows, whose keys may be secret. */
    @Override
    public String toString() {
      return "Stage[id=%s, number=%s, %s rows]".formatted(id, number, rows.size());
    }
  }

  /** What a {@link Step} does. */
  enum Action {
    /** Stops writes. Repeating it counts as progress, while the current state is being saved. */
    FREEZE(1),
    /** The commit point. From here on, whichever member leads finishes the restore. */
    COMMIT(2),
    ABANDON(3),
    /** Does a bounded part of the work that follows a commit or an abandonment. */
    ADVANCE(4);

    final int code;

    Action(int code) {
      this.code = code;
    }
  }

  /** Moves a restore toward its end. */
  record Step(long id, Action action) implements RestoreChange {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      return switch (action) {
        case FREEZE -> ifUndecided(tx, id, restore -> freeze(tx, restore));
        case COMMIT -> ifUndecided(tx, id, restore -> commit(tx, restore));
        case ABANDON -> ifUndecided(tx, id, restore -> enter(tx, restore, Phase.DISCARDING));
        case ADVANCE -> {
          RestoreTable.current(tx)
              .filter(restore -> restore.id() == id)
              .ifPresent(restore -> Replacement.advance(tx, restore));
          yield tx.done();
        }
      };
    }

    private StoredResult freeze(CommandTransaction tx, Restore restore) {
      return restore.phase() == Phase.STAGING
          ? Refusal.of(RestoreRefusal.RESTORE_STEP_UNEXPECTED, id)
          : enter(tx, restore, Phase.FROZEN);
    }

    private StoredResult commit(CommandTransaction tx, Restore restore) {
      if (restore.phase() != Phase.FROZEN) {
        return Refusal.of(RestoreRefusal.RESTORE_STEP_UNEXPECTED, id);
      }
      tx.put(RestoreTable.LAST_COMMITTED, Rows.u64(id));
      tx.skipRevisions(restore.backupRevision());
      return enter(tx, restore, Phase.CLEARING);
    }

    private static StoredResult enter(CommandTransaction tx, Restore restore, Phase phase) {
      RestoreTable.enter(tx, restore, phase);
      return tx.done();
    }

    /** A restore must be able to end even if disk space has become low. */
    @Override
    public Priority priority() {
      return action == Action.ABANDON || action == Action.ADVANCE
          ? Priority.ESSENTIAL
          : Priority.RESTORE;
    }

    @Override
    public int applyWeight() {
      return action == Action.ADVANCE ? Replacement.BYTES_PER_STEP : 0;
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(3).u64(id).u8(action.code);
    }
  }

  /**
   * Commits a restore that keeps some live mounts, and merges their keys with those of the backup.
   *
   * @param keptMounts must have been compared with the backup while the restore was frozen
   */
  record MergingCommit(long id, List<Long> keptMounts) implements RestoreChange {

    @Override
    public StoredResult decide(CommandTransaction tx) {
      RestoreTable.keepMounts(tx, keptMounts);
      return new Step(id, Action.COMMIT).decide(tx);
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(4).u64(id);
      keptMounts.forEach(out::u64);
    }
  }

  /** Takes a step unless the restore has been committed or abandoned. */
  private static StoredResult ifUndecided(
      CommandTransaction tx, long id, Function<Restore, StoredResult> step) {
    if (id <= RestoreTable.lastCommitted(tx)) {
      return Refusal.of(RestoreRefusal.RESTORE_STEP_UNEXPECTED, id);
    }
    return RestoreTable.current(tx)
        .filter(restore -> restore.id() == id && !restore.phase().isDecided())
        .map(step)
        .orElseGet(() -> Refusal.of(RestoreRefusal.RESTORE_ABANDONED, id));
  }

  static RestoreChange read(ByteReader in, Slices slices) {
    int kind = CommandHeader.requireCurrentFormat(in).u8("kind");
    return switch (kind) {
      case 1 -> new Begin();
      case 2 ->
          Stage.of(
              in.u64("id"),
              in.u64("number"),
              in.optional("is_last", last -> last.u64("backup_revision")),
              Row.readAll(in),
              slices);
      case 3 -> new Step(in.u64("id"), in.constant("action", Action.values(), it -> it.code));
      case 4 -> new MergingCommit(in.u64("id"), RestoreTable.readMounts(in));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown restore change %s.", kind);
    };
  }
}
