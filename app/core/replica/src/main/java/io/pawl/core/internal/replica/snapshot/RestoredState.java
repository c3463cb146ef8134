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

/// The initial state of a restored cluster: the rows of a backup, with new keys and a later
/// revision.
///
/// The backup is read twice. [#readKeys] finds the few rows that must change, and [#forEachRow]
/// yields all rows with those changes. The backup's keys are thus replaced before any row is
/// stored, and the store's files never hold them.
public final class RestoredState {
  private static final Set<StateTable> CHANGED_TABLES =
      EnumSet.of(StateTable.KEY_RING, StateTable.RETIRED_KEYS, StateTable.REVISION);

  private final Backup backup;
  private final KeyRing ring;
  private final Map<Bytes, Optional<Bytes>> changes;

  /// Returns a backup's keys and revision, without any other row.
  ///
  /// @throws Fault `TABLE_UNKNOWN` if any row of the backup cannot be restored
  public static State readKeys(Backup backup) {
    NavigableMap<Bytes, Bytes> rows = new TreeMap<>();
    backup.forEachRow((key, row) -> {
      if (CHANGED_TABLES.contains(StateTable.of(key))) {
        rows.put(key, row);
      }
    });
    return new State(new InMemoryRows(rows));
  }

  /// Retires the old keys, activates the new ones, and advances the revision, all in memory.
  ///
  /// @param oldKeys the result of [#readKeys]
  /// @param newKeys must have other ids than the old ones
  public RestoredState(Backup backup, State oldKeys, KeyChange.Bootstrap newKeys) {
    StateMachine machine = new StateMachine(oldKeys);
    machine.restore(tx -> RestoredKeys.activate(tx, newKeys));
    this.backup = backup;
    this.ring = KeyRing.storedIn(machine.state()).orElseThrow();
    this.changes = machine.pendingWrites();
  }

  public KeyRing ring() {
    return ring;
  }

  /// Visits the changed rows, and then the other rows of the backup.
  public void forEachRow(BiConsumer<Bytes, Bytes> visitor) {
    changes.forEach((key, row) -> row.ifPresent(it -> visitor.accept(key, it)));
    backup.forEachRow((key, row) -> {
      if (!changes.containsKey(key)) {
        visitor.accept(key, row);
      }
    });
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
