// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskFile;
import io.pawl.app.cli.offline.report.StateOutline;
import io.pawl.app.cli.offline.report.StateOutline.Table;
import io.pawl.app.cli.offline.report.StateOutline.Writer;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.dispatch.StateTable;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.KeyState;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.StoredRow;
import io.pawl.domain.registry.StoredRowCodec;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.rotation.KeyTable;
import io.pawl.domain.wire.Bytes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Outlines a replicated state from its rows, which it receives in the order of their keys. It
/// keeps nothing of an application's row but the name of its table and its size.
final class StateTally {
  private static final int MAX_KEYS = 100;
  private static final int MAX_FILES_PER_KEY = 20;
  private static final int MAX_WRITERS = 200;
  private static final int MAX_TABLES = 200;

  private final String source;
  private boolean isComplete = true;
  private Optional<AppliedEntry> lastApplied = Optional.empty();
  private long revision;
  private Optional<KeyRing> ring = Optional.empty();

  private final Top<Retirement> retired =
      new Top<>(MAX_KEYS, Comparator.comparingLong(Retirement::revision).reversed());

  /// The registry's rows, starting with those of the newest key. That order needs the key ring,
  /// whose row arrives before those of the registry.
  private final Top<StoredRow> writers =
      new Top<>(
          MAX_WRITERS,
          Comparator.comparingLong((StoredRow row) -> -revisionOf(row.key().dek()))
              .thenComparing(StoredRow::key));

  /// The first [#MAX_TABLES] tables. The others are only counted.
  private final List<Table> tables = new ArrayList<>();

  private String currentTable = "";
  private long tableCount;

  private record Retirement(long key, long revision) {}

  /// @param source the path of the store or the snapshot, as the report shows it
  StateTally(String source) {
    this.source = source;
  }

  /// Returns the name of a row's table, and nothing else of its key.
  static String tableOf(Bytes key) {
    return ApplicationRows.includes(key)
        ? Printable.of(ApplicationRows.tableOf(key))
        : StateTable.of(key).label();
  }

  void add(Bytes key, Bytes row) {
    addToTable(tableOf(key), (long) key.length() + row.length());
    switch (StateTable.of(key)) {
      case APPLIED -> lastApplied = Optional.of(State.readLastApplied(row));
      case REVISION -> revision = Rows.parseU64(row);
      case KEY_RING -> ring = Optional.of(KeyRingCodec.decode(row).orElseThrow());
      case WRITERS -> writers.add(StoredRowCodec.decode(key, row).orElseThrow());
      case RETIRED_KEYS -> {
        DekId id = Rows.parse(key.suffix(KeyTable.RETIRED.length()), DekId::read);
        retired.add(new Retirement(id.value(), Rows.parseU64(row)));
      }
      default -> {}
    }
  }

  /// Adds a row to the size of its table. The rows of a table arrive together, so that is either
  /// the last table or a new one.
  private void addToTable(String table, long bytes) {
    if (tableCount == 0 || !table.equals(currentTable)) {
      currentTable = table;
      tableCount++;
      if (tableCount <= MAX_TABLES) {
        tables.add(new Table(table, 0, 0));
      }
    }
    if (tableCount <= MAX_TABLES) {
      Table before = tables.removeLast();
      tables.add(new Table(table, before.rows() + 1, before.bytes() + bytes));
    }
  }

  /// The revision that added a key, or -1 if the key has left the ring.
  private long revisionOf(DekId key) {
    return ring.flatMap(it -> it.find(key)).map(RingKey::revision).orElse(-1L);
  }

  void markIncomplete() {
    isComplete = false;
  }

  boolean isComplete() {
    return isComplete;
  }

  long appliedIndex() {
    return lastApplied.map(entry -> entry.position().index()).orElse(0L);
  }

  /// Empty if the state has applied nothing, or if damage hides that row.
  Optional<AppliedEntry> lastApplied() {
    return lastApplied;
  }

  String source() {
    return source;
  }

  Optional<KeyRing> ring() {
    return ring;
  }

  /// @param files those of the data directory, to list the ones that each key protects
  StateOutline outline(List<DiskFile> files, WriterNames names) {
    List<StateOutline.Key> keys = ring.map(it -> keysOf(it, files)).orElse(List.of());
    return new StateOutline(
        source,
        isComplete,
        appliedIndex(),
        revision,
        ring.map(it -> it.currentKek().toString()),
        ring.stream()
            .flatMap(it -> it.kekHistory().former().stream())
            .map(KekId::toString)
            .toList(),
        Bounded.of(keys, MAX_KEYS),
        retired.toBounded().map(Retirement::key),
        writers.toBounded().map(row -> writerOf(row, names)),
        new Bounded<>(tables, tableCount - tables.size()));
  }

  private static List<StateOutline.Key> keysOf(KeyRing ring, List<DiskFile> files) {
    return ring.keys().stream()
        .sorted(
            Comparator.comparingLong(RingKey::revision).reversed().thenComparing(RingKey::purpose))
        .map(key ->
            new StateOutline.Key(
                key.id().value(),
                Json.name(key.purpose()),
                ring.stateOf(key) == KeyState.ACTIVE,
                Instant.ofEpochMilli(key.createdAt().unixMillis()),
                filesUnder(key.id(), files)))
        .toList();
  }

  private static Bounded<String> filesUnder(DekId key, List<DiskFile> files) {
    return Bounded.of(
        files.stream().filter(it -> it.keys().contains(key.value())).map(DiskFile::path).toList(),
        MAX_FILES_PER_KEY);
  }

  private static Writer writerOf(StoredRow stored, WriterNames names) {
    WriterRow row = stored.row();
    return new Writer(
        stored.key().dek().value(),
        stored.key().slot().toString(),
        row.owner().toString(),
        names.of(row.owner()),
        row.firstEpoch().value(),
        row.lastEpoch().value());
  }
}
