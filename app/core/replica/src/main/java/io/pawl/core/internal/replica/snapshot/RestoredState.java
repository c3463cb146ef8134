// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import io.pawl.domain.dispatch.StateTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.rotation.KeyChange.Bootstrap;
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
import java.util.function.Function;

/// The initial state of a restored cluster: the rows of a backup, with new keys and a later
/// revision.
///
/// Only the few rows that change are held in memory. The keys are replaced before any row is
/// stored, so the store's files never hold the backup's keys.
public final class RestoredState {
  private static final Set<StateTable> CHANGED_TABLES =
      EnumSet.of(StateTable.KEY_RING, StateTable.RETIRED_KEYS, StateTable.REVISION);

  private final Backup backup;
  private final KeyRing ring;
  private final Map<Bytes, Optional<Bytes>> changes;

  private RestoredState(Backup backup, KeyRing ring, Map<Bytes, Optional<Bytes>> changes) {
    this.backup = backup;
    this.ring = ring;
    this.changes = changes;
  }

  /// Replaces the keys of a backup, in memory. The old cluster may have used later epochs and
  /// revisions than the backup records, so reusing its keys could repeat a nonce, and reusing its
  /// revision could give one revision two meanings.
  ///
  /// @param generateKeys returns keys whose ids differ from those in the given state
  /// @throws Fault `TABLE_UNKNOWN` if any row of the backup cannot be restored
  public static RestoredState withNewKeys(Backup backup, Function<State, Bootstrap> generateKeys) {
    State inherited = readKeysAndRevision(backup);
    Bootstrap generated = generateKeys.apply(inherited);

    StateMachine machine = new StateMachine(inherited);
    CommandTransaction tx = machine.beginRestore();
    RestoredKeys.retireAllAndActivate(tx, generated);
    machine.advanceRevisionAfterRestore(tx);

    KeyRing ring = KeyRing.storedIn(machine.state()).orElseThrow();
    return new RestoredState(backup, ring, machine.pendingWrites());
  }

  private static State readKeysAndRevision(Backup backup) {
    NavigableMap<Bytes, Bytes> rows = new TreeMap<>();
    backup.forEachRow((key, row) -> {
      if (CHANGED_TABLES.contains(StateTable.of(key))) {
        rows.put(key, row);
      }
    });
    return new State(new InMemoryRows(rows));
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
