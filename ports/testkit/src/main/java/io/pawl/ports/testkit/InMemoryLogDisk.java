// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.seal.MacEnvelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.Snapshots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The disk of one member of an [InMemoryCluster], with its log entries and its snapshot. They are
/// durable as soon as they are stored.
final class InMemoryLogDisk {
  private final NavigableMap<Long, Entry> entries = new TreeMap<>();

  /// The last entry that has been purged. The snapshot covers at least that much.
  private LogPosition purged = new LogPosition(0, 0);

  /// The newest configuration among the purged entries. It is kept, because a snapshot holds only
  /// the applier's state.
  private Optional<Entry> purgedConfiguration = Optional.empty();

  private Snapshot snapshot = new Snapshot(0, Bytes.EMPTY, Optional.empty());

  /// A stored entry. A configuration entry has only a MAC and no content, and models the entries
  /// that Raft appends by itself.
  record Entry(LogPosition position, boolean isConfiguration, Bytes envelope) {
    /// The bytes that an entry's MAC covers besides its content, so that it cannot be moved.
    static byte[] contextOf(LogPosition position) {
      return position.toShortString().getBytes(UTF_8);
    }

    DekId key() {
      return MacEnvelope.decode(envelope).orElseThrow().dek();
    }

    /// Returns the content of an authentic entry. A failure of the KEK says nothing about the
    /// entry, so it is forwarded unchanged.
    Bytes verify(LogCipher cipher) {
      try {
        return Bytes.wrap(cipher.verify(envelope.toArray(), contextOf(position)));
      } catch (Fault fault) {
        throw fault.sentinel() instanceof KekError
            ? fault
            : LogError.LOG_ENTRY_ALTERED.fault(
                "Entry %s is not authentic. %s", position.index(), fault.detail());
      }
    }
  }

  private record Snapshot(long index, Bytes content, Optional<DekId> key) {}

  private interface FileAction<T> {
    T apply(Path file) throws IOException;
  }

  void append(Entry entry) {
    entries.put(entry.position().index(), entry);
  }

  /// Empty if the entry has been purged.
  Optional<Entry> entry(long index) {
    return Optional.ofNullable(entries.get(index));
  }

  LogPosition last() {
    return entries.isEmpty() ? purged : entries.lastEntry().getValue().position();
  }

  /// Whether this log has an entry at this position, or has been purged at least that far. If so,
  /// it matches any other log with that entry, up to this position.
  boolean contains(LogPosition position) {
    return !position.isAfter(purged)
        || entry(position.index()).filter(it -> it.position().equals(position)).isPresent();
  }

  /// Everything that a restart must authenticate: the entries, and the purged configuration unless
  /// a newer one is among them.
  List<Entry> stored() {
    boolean isSuperseded = entries.values().stream().anyMatch(Entry::isConfiguration);
    return Stream.concat(
            entries.values().stream(), purgedConfiguration.filter(any -> !isSuperseded).stream())
        .toList();
  }

  /// Adopts the leader's entries, and also its snapshot if it has purged any that are missing.
  void follow(InMemoryLogDisk leader) {
    if (!contains(leader.purged)) {
      entries.clear();
      purged = leader.purged;
      purgedConfiguration = leader.purgedConfiguration;
      snapshot = leader.snapshot;
    }
    // Discard the entries that conflict with the leader's.
    while (!entries.isEmpty() && !leader.contains(last())) {
      entries.pollLastEntry();
    }
    List.copyOf(leader.entries.tailMap(last().index(), false).values()).forEach(this::append);
  }

  /// Deletes the entries up to an index, as far as the snapshot covers them.
  void purge(long index) {
    while (purged.index() < Math.min(index, snapshot.index())) {
      Entry first = entries.pollFirstEntry().getValue();
      purged = first.position();
      if (first.isConfiguration()) {
        purgedConfiguration = Optional.of(first);
      }
    }
  }

  Optional<DekId> snapshotKey() {
    return snapshot.key();
  }

  long snapshotIndex() {
    return snapshot.index();
  }

  LogPosition writeSnapshot(Snapshots state) {
    return withTemporaryFile(file -> {
      LogPosition position = state.writeSnapshot(file);
      // A clone shares this disk, and may be further ahead.
      if (position.index() > snapshot.index()) {
        snapshot =
            new Snapshot(
                position.index(),
                Bytes.wrap(Files.readAllBytes(file)),
                Optional.of(state.keyOfSnapshot(file)));
      }
      return position;
    });
  }

  /// Returns the index of the last entry that the state now contains.
  long readSnapshot(Snapshots state) {
    return withTemporaryFile(file -> {
      state.readSnapshot(Files.write(file, snapshot.content().toArray()));
      return snapshot.index();
    });
  }

  private static <T> T withTemporaryFile(FileAction<T> action) {
    try {
      Path file = Files.createTempFile("pawl-snapshot-", "");
      try {
        return action.apply(file);
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
