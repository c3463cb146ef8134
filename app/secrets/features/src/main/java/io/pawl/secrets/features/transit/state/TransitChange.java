// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.CoreRefusal;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A change to one transit key, whose material is stored but never decrypted. If it adds a version,
 * its result has that version's number.
 */
public sealed interface TransitChange extends Command {
  int OPCODE = 0x12;

  /** Deleting or trimming a key can remove 50,000 versions, so it fills an entry. */
  int TRIM_WEIGHT = 1 << 20;

  TransitName name();

  /** Creates a key with its first version. If the key exists, nothing changes. */
  record Create(TransitName name, long autoRotatePeriod, KeyMaterial material)
      implements TransitChange {
    public Create {
      TransitKey.checkRotatePeriod(autoRotatePeriod);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      return TransitTable.key(tx, name).isPresent()
          ? tx.done()
          : addVersion(tx, TransitKey.empty(name, autoRotatePeriod), material);
    }

    @Override
    public void writeTo(ByteWriter out) {
      TransitCodec.write(header(out, name, 1).u64(autoRotatePeriod), material);
    }

    @Override
    public List<BoundEnvelope> envelopes() {
      return List.of(material.boundTo(name));
    }
  }

  /**
   * Adds a version.
   *
   * @param replacing if present, nothing changes unless the latest version has this id, so that
   *     members which notice the same need for a rotation cause only one
   */
  record Rotate(TransitName name, Optional<DekId> replacing, KeyMaterial material)
      implements TransitChange {

    @Override
    public StoredResult decide(CommandTransaction tx) {
      return ifExists(tx, name, key -> rotate(tx, key));
    }

    private StoredResult rotate(CommandTransaction tx, TransitKey key) {
      Optional<DekId> latest =
          TransitTable.version(tx, key.name(), key.latestVersion()).map(TransitVersion::id);
      return replacing.isEmpty() || replacing.equals(latest)
          ? addVersion(tx, key, material)
          : tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      header(out, name, 2).optional(replacing, id -> out.u32(id.value()));
      TransitCodec.write(out, material);
    }

    @Override
    public List<BoundEnvelope> envelopes() {
      return List.of(material.boundTo(name));
    }
  }

  /** Changes the settings, and destroys the versions below a raised minimum available version. */
  record Configure(TransitName name, TransitKey.Update update) implements TransitChange {

    @Override
    public StoredResult decide(CommandTransaction tx) {
      return ifExists(tx, name, key -> configure(tx, key));
    }

    private StoredResult configure(CommandTransaction tx, TransitKey before) {
      TransitKey after = before.with(update);
      if (after.minAvailableVersion() < before.minAvailableVersion()) {
        return Refusal.of(TransitRefusal.TRANSIT_VERSIONS_TRIMMED, before.minAvailableVersion());
      }
      if (!after.isConsistent()) {
        return Refusal.of(
            TransitRefusal.TRANSIT_VERSIONS_UNORDERED,
            after.minAvailableVersion(),
            after.minDecryptionVersion(),
            after.minEncryptionVersion(),
            after.latestVersion());
      }
      TransitTable.removeVersionsBelow(tx, before, after.oldestVersion());
      TransitTable.put(tx, after);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      TransitCodec.write(header(out, name, 3), update);
    }

    @Override
    public int applyWeight() {
      return update.minAvailableVersion().isPresent() ? TRIM_WEIGHT : 0;
    }
  }

  /** Destroys a key with all its versions, if its settings allow that. */
  record Delete(TransitName name) implements TransitChange {

    @Override
    public StoredResult decide(CommandTransaction tx) {
      return ifExists(tx, name, key -> delete(tx, key));
    }

    private static StoredResult delete(CommandTransaction tx, TransitKey key) {
      if (!key.deletionAllowed()) {
        return Refusal.of(TransitRefusal.TRANSIT_DELETION_FORBIDDEN);
      }
      TransitTable.remove(tx, key);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      header(out, name, 4);
    }

    @Override
    public int applyWeight() {
      return TRIM_WEIGHT;
    }
  }

  /** Replaces the envelope of a version, provided that it still exists with the material's id. */
  record Reencrypt(TransitName name, long number, KeyMaterial material) implements TransitChange {

    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<StoredResult> inactive = KeyTable.refusalUnlessActive(tx, material.storageKey());
      if (inactive.isPresent()) {
        return inactive.get();
      }
      TransitTable.version(tx, name, number)
          .filter(version -> version.id().equals(material.id()))
          .ifPresent(
              before ->
                  TransitTable.replace(
                      tx, before, new TransitVersion(name, number, before.revision(), material)));
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      TransitCodec.write(header(out, name, 5).u64(number), material);
    }

    @Override
    public List<BoundEnvelope> envelopes() {
      return List.of(material.boundTo(name));
    }
  }

  static TransitChange read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    TransitName name = TransitCodec.readName(in);
    int kind = in.u8("kind");
    return switch (kind) {
      case 1 -> new Create(name, in.u64("auto_rotate_ms"), TransitCodec.readMaterial(in));
      case 2 ->
          new Rotate(
              name,
              in.optional("has_replacing", TransitCodec::readId),
              TransitCodec.readMaterial(in));
      case 3 -> new Configure(name, TransitCodec.readUpdate(in));
      case 4 -> new Delete(name);
      case 5 -> new Reencrypt(name, in.u64("number"), TransitCodec.readMaterial(in));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown transit change %s.", kind);
    };
  }

  private static ByteWriter header(ByteWriter out, TransitName name, int kind) {
    return TransitCodec.write(CommandHeader.write(out, OPCODE), name).u8(kind);
  }

  private static StoredResult ifExists(
      CommandTransaction tx, TransitName name, Function<TransitKey, StoredResult> change) {
    return TransitTable.key(tx, name)
        .map(change)
        .orElseGet(() -> Refusal.of(TransitRefusal.TRANSIT_KEY_UNKNOWN));
  }

  private static StoredResult addVersion(
      CommandTransaction tx, TransitKey before, KeyMaterial material) {
    Optional<StoredResult> inactive = KeyTable.refusalUnlessActive(tx, material.storageKey());
    if (inactive.isPresent()) {
      return inactive.get();
    }
    if (KeyTable.isTaken(tx, material.id())) {
      return Refusal.of(CoreRefusal.KEY_ID_IN_USE, material.id().value());
    }
    // A restored key is exempt from the size limit, because it cannot encrypt without this version.
    boolean isLimited = TransitTable.latestIfRestored(tx, before).isEmpty();
    TransitKey key = before.rotated();
    TransitTable.put(tx, key);
    TransitTable.add(
        tx, new TransitVersion(key.name(), key.latestVersion(), tx.newRevision(), material));
    return isLimited
            && TransitTable.bytesOf(tx, key.name().mount()) > TransitTable.MAX_BYTES_PER_MOUNT
        ? Refusal.of(TransitRefusal.TRANSIT_KEYS_FULL, TransitTable.MAX_BYTES_PER_MOUNT)
        : new Result.Done(tx.newRevision(), key.latestVersion());
  }
}
