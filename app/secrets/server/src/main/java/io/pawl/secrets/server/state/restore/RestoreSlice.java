// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import io.pawl.domain.key.EnvelopeOwner;
import io.pawl.domain.key.KekChange;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Register;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.RestoreSurvivor;
import io.pawl.secrets.server.state.restore.Restore.Phase;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Restores a backup on a running cluster, and holds back the writes that a restore would lose. */
public final class RestoreSlice implements Slice, EnvelopeOwner {
  /** The core's commands that change only tables which a restore keeps. */
  private static final List<Class<? extends Command>> SURVIVING_CORE_COMMANDS =
      List.of(Noop.class, Upgrade.class, ExpireResults.class, KeyChange.class, KekChange.class);

  /**
   * Nothing reads or writes these, but a long-lived cluster may still have rows in them. Without a
   * declaration, its backups and recoveries would fail with {@code TABLE_UNKNOWN}.
   */
  private static final List<TableSpec> OBSOLETE_TABLES =
      Stream.of("!predecessors", "!restore-fence", "!successor")
          .map(Bytes::utf8)
          .map(TableSpec::index)
          .toList();

  @Override
  public void declare(Schema schema) {
    schema.command(RestoreChange.OPCODE, in -> RestoreChange.read(in, schema.slices()));
    schema.tables(TableSpec.Content.CLUSTER, RestoreTable.tables());
    schema.tables(TableSpec.Content.CLUSTER, OBSOLETE_TABLES);
    schema.refusals(RestoreRefusal.values());
  }

  /** Returns a refusal if a restore is in progress that would lose the writes of this command. */
  public static Optional<Refusal> refusalDuringRestore(State state, Command command) {
    return RestoreTable.current(state)
        .filter(restore -> !admits(restore.phase(), command, state))
        .map(restore -> Refusal.of(RestoreRefusal.RESTORE_UNDER_WAY, restore.id()));
  }

  private static boolean admits(Phase phase, Command command, State state) {
    boolean stopsWrites = phase == Phase.FROZEN || phase.isCommitted();
    return !(command instanceof RestoreChange.Begin)
        && (!stopsWrites
            || RestoreSurvivor.survives(command)
            || SURVIVING_CORE_COMMANDS.stream().anyMatch(type -> type.isInstance(command))
            || registersUnderRingKey(command, state));
  }

  /** A restore keeps the key ring and its writers, but replaces all other keys. */
  private static boolean registersUnderRingKey(Command command, State state) {
    return command instanceof Register register
        && KeyTable.get(state, register.registration().dek()).isPresent();
  }

  @Override
  public long envelopesUnder(State state, DekId key) {
    return RestoreTable.current(state).filter(restore -> restore.key().equals(key)).isPresent()
        ? state.counter(RestoreTable.ENVELOPES)
        : 0;
  }

  /** Tools find a batch's envelopes in its log entry, and later in their own rows. */
  @Override
  public Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row) {
    return Optional.empty();
  }

  /** Staged rows are either discarded, or re-encrypted by their own slices once loaded. */
  @Override
  public Stream<Batch> outdated(State state, Predicate<DekId> isOld, long now) {
    return Stream.empty();
  }

  @Override
  public Bytes reencrypt(
      Bytes key, Bytes row, DekId target, Function<BoundEnvelope, Bytes> reseal) {
    return row;
  }

  @Override
  public void envelopeRestored(CommandTransaction tx, DekId key) {}
}
