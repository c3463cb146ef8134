// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.offline.report.NonceLane;
import io.pawl.app.cli.offline.report.NonceLane.Epoch;
import io.pawl.app.cli.offline.report.NonceLane.Use;
import io.pawl.domain.key.DekId;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Sorts the registrations and the nonces in a log into [lanes][NonceLane], one for each slot under
/// each key. To limit its memory, it forgets the epochs that appeared first.
final class NonceTally {
  /// In the order of their first appearance.
  private final SequencedMap<EpochId, Epoch> epochs = new LinkedHashMap<>();

  /// Identifies an epoch of a lane, which is one process's use of one key.
  private record EpochId(WriterKey lane, int epoch) {}

  void add(long index, Registration registration) {
    EpochId id = new EpochId(registration.rowKey(), registration.epoch().value());
    note(id, new Epoch(id.epoch(), Optional.of(index), /* used= */ Optional.empty()));
  }

  void add(long index, Envelope envelope) {
    Nonce nonce = envelope.nonce();
    EpochId id = new EpochId(new WriterKey(envelope.dek(), nonce.slot()), nonce.epoch().value());
    Use use = new Use(/* count= */ 1, nonce.counter(), nonce.counter(), index, index);
    note(id, new Epoch(id.epoch(), /* registeredAt= */ Optional.empty(), Optional.of(use)));
  }

  private void note(EpochId id, Epoch later) {
    epochs.merge(id, later, NonceTally::merge);
    if (epochs.size() > NonceLane.MAX_EPOCHS) {
      epochs.pollFirstEntry();
    }
  }

  private static Epoch merge(Epoch earlier, Epoch later) {
    return new Epoch(
        earlier.epoch(),
        earlier.registeredAt().or(later::registeredAt),
        Stream.concat(earlier.used().stream(), later.used().stream()).reduce(NonceTally::merge));
  }

  private static Use merge(Use earlier, Use later) {
    return new Use(
        earlier.count() + later.count(),
        Math.min(earlier.lowestCounter(), later.lowestCounter()),
        Math.max(earlier.highestCounter(), later.highestCounter()),
        earlier.firstIndex(),
        later.lastIndex());
  }

  /// Returns the lanes by key, in the order in which the keys appear, and then by slot.
  List<NonceLane> lanes(WriterNames names) {
    List<DekId> keys = epochs.keySet().stream().map(it -> it.lane().dek()).distinct().toList();
    Map<WriterKey, List<Epoch>> lanes =
        new TreeMap<>(
            Comparator.comparingInt((WriterKey lane) -> keys.indexOf(lane.dek()))
                .thenComparing(WriterKey::slot));
    epochs.forEach(
        (id, epoch) -> lanes.computeIfAbsent(id.lane(), _ -> new ArrayList<>()).add(epoch));
    return lanes.entrySet().stream()
        .map(lane ->
            new NonceLane(
                lane.getKey().dek().value(),
                lane.getKey().slot().toString(),
                names.of(lane.getKey().slot()),
                lane.getValue().stream().sorted(Comparator.comparingInt(Epoch::epoch)).toList()))
        .toList();
  }
}
