// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.restore;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import com.google.common.collect.Iterators;
import com.google.common.collect.Maps;
import com.google.common.collect.PeekingIterator;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountMerge;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.restore.ClientKeyOwner;
import io.pawl.secrets.server.state.restore.ClientKeyOwner.KeyVersion;
import io.pawl.secrets.server.state.restore.RestoreChange;
import io.pawl.secrets.server.state.restore.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the live {@linkplain ClientKeyOwner keys of clients} with a staged backup. No mount or
 * key changes between the freeze and the commit, so a comparison of a frozen restore still holds
 * when its commit is applied. Scans the store.
 */
final class KeyComparison {
  private final State state;
  private final StagedRows backup;
  private final List<ClientKeyOwner> owners;
  private final Map<Long, Mount> liveMounts;
  private final List<Long> compatibleMounts;

  KeyComparison(State state) {
    this.state = state;
    backup = new StagedRows(state);
    owners = state.slices().implementing(ClientKeyOwner.class);
    List<Mount> live = MountTable.all(state).stream().filter(this::holdsKeys).toList();
    liveMounts = Maps.uniqueIndex(live, Mount::id);
    compatibleMounts =
        MountMerge.compatible(state, live, this::stagedTable).stream().map(Mount::id).toList();
  }

  private boolean holdsKeys(Mount mount) {
    return owners.stream().anyMatch(owner -> owner.mountTypes().contains(mount.type()));
  }

  private Map<Bytes, Bytes> stagedTable(Bytes prefix) {
    return backup.table(prefix).collect(toMap(Row::key, Row::value));
  }

  /** The commit that keeps every live mount that is compatible with the backup. */
  RestoreChange commit(long id) {
    return new RestoreChange.MergingCommit(id, compatibleMounts);
  }

  /** Throws a fault that names the versions which the {@link #commit} would destroy, if any. */
  void requireNoLoss() {
    LostKeys lost = new LostKeys();
    owners.forEach(owner -> findLost(owner, lost));
    if (!lost.isEmpty()) {
      throw AdminError.RESTORE_DESTROYS_KEYS.fault(
          "The restore would destroy %s. The backup has another key or mount in their place.",
          lost);
    }
  }

  /** Walks the live and the staged versions side by side, so that neither must fit in memory. */
  private void findLost(ClientKeyOwner owner, LostKeys lost) {
    Bytes table = owner.versionTable();
    PeekingIterator<Row> staged = Iterators.peekingIterator(backup.table(table).iterator());
    state
        .all(table, (rest, row) -> new Row(table.concat(rest), row))
        .forEachOrdered(
            row -> {
              KeyVersion live = owner.versionIn(row.value());
              Mount mount = liveMounts.get(live.mount()); // Null if it has been removed.
              if (mount != null
                  && !survives(live, advanceTo(staged, row.key()).map(owner::versionIn))) {
                lost.add(mount.path() + "keys/" + live.name(), live.number());
              }
            });
  }

  private boolean survives(KeyVersion live, Optional<KeyVersion> staged) {
    return compatibleMounts.contains(live.mount()) && staged.map(live::equals).orElse(true);
  }

  /** Consumes the rows up to a key, and returns the one with that key. */
  private static Optional<Bytes> advanceTo(PeekingIterator<Row> rows, Bytes key) {
    while (rows.hasNext() && requireNonNull(rows.peek()).key().compareTo(key) <= 0) {
      Row row = requireNonNull(rows.next());
      if (row.key().equals(key)) {
        return Optional.of(row.value());
      }
    }
    return Optional.empty();
  }
}
