// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import io.pawl.domain.key.EnvelopeOwner;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountData;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.Mountable;
import io.pawl.secrets.server.state.mount.ValueOwner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Versioned values, and the recent changes that watches read. */
public final class KvSlice implements Slice, Mountable, MountData.Owner, EnvelopeOwner, ValueOwner {

  private static final int NAMES_PER_PAGE = 100;

  private static final int BYTES_PER_BATCH = 256 << 10;

  /** The overhead of each change in a batch, which also rewrites the history of its value. */
  private static final int BYTES_PER_CHANGE = 1 << 10;

  private record Outdated(ValueName name, ValueVersion version) {}

  @Override
  public void declare(Schema schema) {
    schema.command(Write.OPCODE, Write::read);
    schema.tables(ValueTable.tables());
    schema.tables(TableSpec.Content.DERIVED, ChangeTable.tables());
    schema.refusals(KvRefusal.values());
  }

  @Override
  public void cleanUp(CommandTransaction tx, int interval) {
    long expired = tx.newRevision() - ChangeTable.RETENTION;
    ChangeTable.remove(tx, expired - interval, expired);
  }

  @Override
  public void restore(CommandTransaction tx) {
    ChangeTable.remove(tx, tx.revision() - 2 * ChangeTable.RETENTION, tx.revision());
  }

  @Override
  public List<MountType> mountTypes() {
    return List.of(KvMounts.V1, KvMounts.V2);
  }

  @Override
  public Optional<Mount> initialMount() {
    return Optional.of(KvMounts.DEFAULT);
  }

  @Override
  public List<MountData> mountData() {
    return List.of(
        new MountData(
            ValueTable.HISTORIES, (tx, key) -> ValueTable.purge(tx, ValueTable.nameOf(key))));
  }

  @Override
  public long envelopesUnder(State state, DekId key) {
    return ValueTable.COUNTS.under(state, key);
  }

  @Override
  public Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row) {
    return ValueTable.envelopeIn(key, row);
  }

  @Override
  public Bytes reencrypt(
      Bytes key, Bytes row, DekId target, Function<BoundEnvelope, Bytes> reseal) {
    return key.startsWith(ValueTable.HISTORIES)
        ? ValueCodec.encode(Rows.parse(row, ValueCodec::readHistory).encryptedUnder(target))
        : envelopeIn(key, row).map(reseal).orElse(row);
  }

  @Override
  public void envelopeRestored(CommandTransaction tx, DekId key) {
    ValueTable.COUNTS.add(tx, key, 1);
  }

  @Override
  public Stream<Batch> outdated(State state, Predicate<DekId> isOld, long now) {
    return StatePage.<ValueTable.Listed>all(
            last -> ValueTable.listAll(state, last.map(ValueTable.Listed::name), NAMES_PER_PAGE))
        .flatMap(page -> batches(page, isOld).stream())
        .map(batch -> reencryption(batch, state, now));
  }

  private static List<List<Outdated>> batches(
      List<ValueTable.Listed> page, Predicate<DekId> isOld) {
    List<List<Outdated>> batches = new ArrayList<>();
    int room = 0;
    for (ValueTable.Listed value : page) {
      for (ValueVersion version : value.history().versions()) {
        if (!version.destroyed() && isOld.test(version.key())) {
          if (room < version.length() + BYTES_PER_CHANGE) {
            batches.add(new ArrayList<>());
            room = BYTES_PER_BATCH;
          }
          batches.get(batches.size() - 1).add(new Outdated(value.name(), version));
          room -= version.length() + BYTES_PER_CHANGE;
        }
      }
    }
    return batches;
  }

  private static Batch reencryption(List<Outdated> batch, State state, long now) {
    return reseal -> {
      List<ValueChange> changes = new ArrayList<>();
      for (Outdated each : batch) {
        ValueName name = each.name();
        ValueVersion old = each.version();
        ValueTable.envelope(state, name, old)
            .map(name::bind)
            .flatMap(reseal)
            .map(it -> new ValueChange.Reencrypt(name, old.number(), old.revision(), it))
            .ifPresent(changes::add);
      }
      return changes.isEmpty() ? Optional.empty() : Optional.of(new Write(now, changes));
    };
  }

  @Override
  public boolean holdsValues(Mount mount) {
    return KvMounts.isKv(mount);
  }

  @Override
  public List<StoredVersion> versionsIn(Bytes key, Bytes row, long now) {
    if (!key.startsWith(ValueTable.HISTORIES)) {
      return List.of();
    }
    ValueName name = ValueTable.nameOf(key);
    return Rows.parse(row, ValueCodec::readHistory).asOf(now).versions().stream()
        .map(
            it ->
                new StoredVersion(
                    name.mount(),
                    name.value(),
                    it.number(),
                    it.revision(),
                    it.storedAt(),
                    it.deleted(),
                    it.destroyed(),
                    it.length(),
                    it.type()))
        .toList();
  }

  @Override
  public Optional<BoundEnvelope> envelopeOf(State state, StoredVersion version) {
    ValueName name = new ValueName(version.mount(), version.name());
    return ValueTable.history(state, name)
        .flatMap(history -> history.version(version.number()))
        .flatMap(found -> ValueTable.envelope(state, name, found))
        .map(name::bind);
  }
}
