// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.RegistrationResults;
import io.pawl.domain.registry.StoredRowCodec;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.registry.WriterRegistry;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Applier;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Lets [WriterRegistry] decide each registration that the log has committed, and stores the
/// outcome. Every member has an applier, and all of them receive the same entries in the same
/// order. They therefore store the same rows, whatever their engines.
///
/// ```
/// "!applied"                  the cluster's id, and the position of the last applied entry
/// "!encryption|writers|..."   one row for each slot, as StoredRowCodec encodes it
/// ```
///
/// An entry's rows and its position go into one atomic commit, which is not synced. A crash may
/// lose the latest commits, but the position that survives tells the log what to deliver again.
///
/// Nothing here catches an exception. If the store fails, the log halts this member, because a
/// member that skipped a registration could later grant the same epoch again.
final class RegistryApplier implements Applier {
  static final Bytes APPLIED = Bytes.utf8("!applied");

  private final ClusterId cluster;
  private final WriterRegistryStore store;

  RegistryApplier(ClusterId cluster, WriterRegistryStore store) {
    this.cluster = cluster;
    this.store = store;
  }

  @Override
  public List<Result> apply(Entry entry) {
    if (!entry.position().isAfter(lastApplied().position())) {
      return List.of();
    }
    long index = entry.position().index();
    Map<WriterKey, WriterRow> decided = new TreeMap<>();
    List<Result> results = new ArrayList<>();
    for (Proposal proposal : entry.proposals()) {
      results.add(
          switch (proposal.command()) {
            case Register(Registration request) -> register(request, index, decided);
            case Noop _ -> new Result.Done(index); // The log appends one when it compacts itself.
            default -> new Result.Refused(CoreError.INPUT_MALFORMED, "Not a registration.");
          });
    }
    commit(decided, entry.position());
    return List.copyOf(results);
  }

  /// Decides one registration.
  ///
  /// @param decided the rows that this entry has decided so far. Concurrent registrations can share
  ///   an entry, and each must see those before it
  private Result register(Registration request, long index, Map<WriterKey, WriterRow> decided) {
    if (!request.dek().equals(ClusterKey.ID)) {
      // Refusing other keys limits the store to one key's 65,536 slots, so that a snapshot can
      // always be installed in one commit.
      return RegistrationResults.unknownKey(request).toResult();
    }
    WriterKey slot = request.rowKey();
    Optional<WriterRow> current = Optional.ofNullable(decided.get(slot)).or(() -> find(slot));
    RegistrationOutcome outcome = WriterRegistry.decide(current, request);
    decided.put(slot, outcome.row());
    // The log returns only generic results to a proposer, so the outcome is encoded as one.
    return RegistrationResults.of(index, request, outcome).toResult();
  }

  private void commit(Map<WriterKey, WriterRow> rows, LogPosition position) {
    Map<Bytes, Optional<Bytes>> changes = new TreeMap<>();
    rows.forEach((key, row) ->
        changes.put(StoredRowCodec.encodeKey(key), Optional.of(StoredRowCodec.encodeValue(row))));
    ByteWriter applied =
        cluster.writeTo(new ByteWriter()).u64(position.term()).u64(position.index());
    changes.put(APPLIED, Optional.of(applied.toBytes()));
    store.commit(changes);
  }

  /// Reads a slot's row from this member's store.
  Optional<WriterRow> find(WriterKey key) {
    Bytes encoded = StoredRowCodec.encodeKey(key);
    return store.get(encoded).map(row -> StoredRowCodec.decode(encoded, row).orElseThrow().row());
  }

  @Override
  public AppliedEntry lastApplied() {
    return store.get(APPLIED).map(row -> decodeApplied(cluster, row)).orElse(AppliedEntry.NONE);
  }

  /// Decodes the [#APPLIED] row. Fails if another cluster wrote it, because the rows beside it
  /// would then lack this cluster's registrations.
  static AppliedEntry decodeApplied(ClusterId cluster, Bytes row) {
    return Rows.parse(
        row,
        in -> {
          in.require(
              ClusterId.read(in).equals(cluster),
              LogError.STATE_MISMATCH,
              "The store belongs to another cluster.");
          return new AppliedEntry(new LogPosition(in.u64("term"), in.u64("index")));
        });
  }
}
