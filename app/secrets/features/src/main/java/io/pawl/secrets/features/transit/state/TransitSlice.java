// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import io.pawl.domain.key.EnvelopeOwner;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.KeyOwner;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Merge;
import io.pawl.secrets.server.state.mount.MountData;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.Mountable;
import io.pawl.secrets.server.state.restore.ClientKeyOwner;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Transit keys. Each version is stored in an envelope, and has writers of its own. */
public final class TransitSlice
    implements Slice, Mountable, MountData.Owner, KeyOwner, ClientKeyOwner, EnvelopeOwner {
  public static final MountType TYPE = MountType.engine(3, "transit");

  @Override
  public void declare(Schema schema) {
    schema.command(TransitChange.OPCODE, TransitChange::read);
    schema.tables(TransitTable.tables());
    schema.refusals(TransitRefusal.values());
  }

  @Override
  public void restore(CommandTransaction tx) {
    TransitTable.markRestored(tx);
  }

  @Override
  public void finishRestore(CommandTransaction tx) {
    if (!RestoreTable.isMerging(tx)) {
      TransitTable.markRestored(tx);
    }
  }

  @Override
  public Optional<Merge> merge() {
    return Optional.of(new TransitMerge());
  }

  @Override
  public Bytes versionTable() {
    return TransitTable.VERSIONS;
  }

  @Override
  public ClientKeyOwner.KeyVersion versionIn(Bytes row) {
    return Rows.parse(row, TransitCodec::readVersion).identity();
  }

  @Override
  public List<MountType> mountTypes() {
    return List.of(TYPE);
  }

  @Override
  public List<MountData> mountData() {
    return List.of(
        new MountData(TransitTable.VERSIONS, TransitTable::purgeVersion),
        new MountData(TransitTable.KEYS, TransitTable::purgeKey));
  }

  @Override
  public boolean hasKey(State state, DekId id) {
    return TransitTable.hasId(state, id);
  }

  @Override
  public boolean acceptsWriters(State state, DekId id) {
    return TransitTable.acceptsWriters(state, id);
  }

  @Override
  public void writerAdded(CommandTransaction tx, WriterKey writer) {
    TransitTable.addWriter(tx, writer);
  }

  @Override
  public long envelopesUnder(State state, DekId key) {
    return TransitTable.COUNTS.under(state, key);
  }

  @Override
  public Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row) {
    return key.startsWith(TransitTable.VERSIONS)
        ? Optional.of(Rows.parse(row, TransitCodec::readVersion).envelope())
        : Optional.empty();
  }

  @Override
  public Bytes reencrypt(
      Bytes key, Bytes row, DekId target, Function<BoundEnvelope, Bytes> reseal) {
    if (!key.startsWith(TransitTable.VERSIONS)) {
      return row;
    }
    TransitVersion old = Rows.parse(row, TransitCodec::readVersion);
    KeyMaterial material =
        new KeyMaterial(old.id(), old.material().createdAt(), reseal.apply(old.envelope()));
    return TransitCodec.encode(
        new TransitVersion(old.name(), old.number(), old.revision(), material));
  }

  @Override
  public void envelopeRestored(CommandTransaction tx, DekId key) {
    TransitTable.COUNTS.add(tx, key, 1);
  }

  @Override
  public Stream<Batch> outdated(State state, Predicate<DekId> isOld, long now) {
    return TransitTable.allVersions(state)
        .filter(version -> isOld.test(version.material().storageKey()))
        .map(TransitSlice::reencryption);
  }

  private static Batch reencryption(TransitVersion old) {
    return reseal ->
        reseal
            .apply(old.envelope())
            .map(envelope -> new KeyMaterial(old.id(), old.material().createdAt(), envelope))
            .map(material -> new TransitChange.Reencrypt(old.name(), old.number(), material));
  }
}
