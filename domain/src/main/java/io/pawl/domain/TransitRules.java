// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.key.DekId;
import io.pawl.domain.transit.KeyMaterial;
import io.pawl.domain.transit.TransitChange;
import io.pawl.domain.transit.TransitKey;
import io.pawl.domain.transit.TransitVersion;
import java.util.Optional;

/** Applies changes to transit keys. Their material is stored, but never decrypted. */
record TransitRules(State state, long revision) {
  StoredResult decide(TransitChange change) {
    Optional<TransitKey> existing = state.transit().key(change.name());
    if (change instanceof TransitChange.Create create) {
      return existing.isPresent()
          ? done()
          : addVersion(
              TransitKey.empty(create.name(), create.autoRotatePeriod()), create.material());
    }
    if (change instanceof TransitChange.Reencrypt reencrypt) {
      return reencrypt(reencrypt);
    }
    if (existing.isEmpty()) {
      return Refusal.of(RefusalCode.TRANSIT_KEY_UNKNOWN);
    }
    if (change instanceof TransitChange.Rotate rotate) {
      return rotate(existing.get(), rotate);
    }
    return change instanceof TransitChange.Configure configure
        ? configure(existing.get(), configure.update())
        : delete(existing.get());
  }

  private StoredResult rotate(TransitKey key, TransitChange.Rotate rotate) {
    Optional<DekId> latest =
        state.transit().version(key.name(), key.latestVersion()).map(TransitVersion::id);
    return rotate.replacing().isEmpty() || rotate.replacing().equals(latest)
        ? addVersion(key, rotate.material())
        : done();
  }

  private StoredResult addVersion(TransitKey before, KeyMaterial material) {
    Optional<StoredResult> inactive = KeyRules.refusalUnlessActive(state, material.storageKey());
    if (inactive.isPresent()) {
      return inactive.get();
    }
    if (state.keys().isTaken(material.id())) {
      return Refusal.of(RefusalCode.KEY_ID_IN_USE, material.id().value());
    }
    TransitTable transit = state.transit();
    // A restored key cannot encrypt without this version, so a full mount must not prevent it.
    boolean isLimited = transit.latestIfRestored(before).isEmpty();
    TransitKey key = before.rotated();
    transit.put(key);
    transit.add(new TransitVersion(key.name(), key.latestVersion(), revision, material));
    return isLimited && transit.bytesOf(key.name().mount()) > TransitTable.MAX_BYTES_PER_MOUNT
        ? Refusal.of(RefusalCode.TRANSIT_KEYS_FULL, TransitTable.MAX_BYTES_PER_MOUNT)
        : new Done(revision, key.latestVersion());
  }

  private StoredResult configure(TransitKey before, TransitKey.Update update) {
    TransitKey after = before.with(update);
    if (after.minAvailableVersion() < before.minAvailableVersion()) {
      return Refusal.of(RefusalCode.TRANSIT_VERSIONS_TRIMMED, before.minAvailableVersion());
    }
    if (!after.isConsistent()) {
      return Refusal.of(
          RefusalCode.TRANSIT_VERSIONS_UNORDERED,
          after.minAvailableVersion(),
          after.minDecryptionVersion(),
          after.minEncryptionVersion(),
          after.latestVersion());
    }
    state.transit().removeVersionsBelow(before, after.oldestVersion());
    state.transit().put(after);
    return done();
  }

  private StoredResult delete(TransitKey key) {
    if (!key.deletionAllowed()) {
      return Refusal.of(RefusalCode.TRANSIT_DELETION_FORBIDDEN);
    }
    state.transit().remove(key);
    return done();
  }

  private StoredResult reencrypt(TransitChange.Reencrypt change) {
    Optional<StoredResult> inactive =
        KeyRules.refusalUnlessActive(state, change.material().storageKey());
    if (inactive.isPresent()) {
      return inactive.get();
    }
    TransitTable transit = state.transit();
    transit
        .version(change.name(), change.number())
        .filter(version -> version.id().equals(change.material().id()))
        .ifPresent(
            before ->
                transit.replace(
                    before,
                    new TransitVersion(
                        before.name(), before.number(), before.revision(), change.material())));
    return done();
  }

  private Done done() {
    return new Done(revision, 0);
  }
}
