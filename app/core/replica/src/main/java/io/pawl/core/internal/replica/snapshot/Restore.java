// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import io.pawl.domain.dispatch.StateTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.rotation.RestoredKeys;
import io.pawl.domain.wire.Bytes;
import java.util.EnumSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/// Turns a backup into the initial state of a new cluster, in two passes over its rows:
///
/// 1. [#read] keeps the few rows that a restore must change: the keys and the revision. The caller
///    generates new keys to suit them.
/// 2. [#withKeys] decides the changes, and the applier then copies all rows into a store, with
///    those changes.
///
/// The backup's keys are thus replaced before any row is stored, and the store's files never hold
/// them.
public final class Restore {
  private static final Set<StateTable> CHANGED_TABLES =
      EnumSet.of(StateTable.KEY_RING, StateTable.RETIRED_KEYS, StateTable.REVISION);

  private final Backup backup;
  private final State inherited;

  private Restore(Backup backup, State inherited) {
    this.backup = backup;
    this.inherited = inherited;
  }

  /// Makes the first pass.
  ///
  /// @throws Fault `TABLE_UNKNOWN` if any row of the backup cannot be restored
  public static Restore read(Backup backup) {
    NavigableMap<Bytes, Bytes> rows = new TreeMap<>();
    backup.forEachRow((key, row) -> {
      if (CHANGED_TABLES.contains(StateTable.of(key))) {
        rows.put(key, row);
      }
    });
    return new Restore(backup, new State(new InMemoryRows(rows)));
  }

  /// The backup's keys and revision, without any other row.
  public State inherited() {
    return inherited;
  }

  /// Returns the new cluster's state.
  ///
  /// @param newKeys must have other ids than the [#inherited] ones
  public NewState withKeys(KeyChange.Bootstrap newKeys) {
    StateMachine machine = new StateMachine(inherited);
    machine.restore(tx -> RestoredKeys.activate(tx, newKeys));
    return new NewState(
        KeyRing.storedIn(machine.state()).orElseThrow(), machine.pendingWrites(), backup);
  }

  /// The rows of a backup, with the changes that a restore makes to them.
  public record NewState(KeyRing ring, Map<Bytes, Optional<Bytes>> changes, Backup backup) {
    /// Makes the second pass.
    public void forEachRow(BiConsumer<Bytes, Bytes> visitor) {
      changes.forEach((key, row) -> row.ifPresent(it -> visitor.accept(key, it)));
      backup.forEachRow((key, row) -> {
        if (!changes.containsKey(key)) {
          visitor.accept(key, row);
        }
      });
    }
  }

  private record InMemoryRows(NavigableMap<Bytes, Bytes> rows) implements OrderedBytes {
    @Override
    public Optional<Bytes> get(Bytes key) {
      return Optional.ofNullable(rows.get(key));
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      for (Map.Entry<Bytes, Bytes> row : rows.tailMap(from).entrySet()) {
        if (!visitor.test(row.getKey(), row.getValue())) {
          return;
        }
      }
    }
  }
}
