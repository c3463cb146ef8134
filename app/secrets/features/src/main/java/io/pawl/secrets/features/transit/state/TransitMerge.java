// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Merge;
import java.util.List;
import java.util.Optional;

/**
 * Adds the transit keys of a backup to those of the mounts that a restore keeps. A live version
 * keeps its writers, and so continues to encrypt. One that only the backup has merely decrypts.
 */
final class TransitMerge implements Merge {
  @Override
  public boolean covers(Bytes key) {
    return key.startsWith(TransitTable.NAMESPACE);
  }

  @Override
  public void clear(CommandTransaction tx, Bytes key, Bytes row, List<Long> keptMounts) {
    if (key.startsWith(TransitTable.KEYS)) {
      TransitName name = Rows.parse(row, TransitCodec::readKey).name();
      if (!keptMounts.contains(name.mount())) {
        TransitTable.removeWithoutVersions(tx, name);
      }
    } else if (key.startsWith(TransitTable.VERSIONS)
        && !keptMounts.contains(Rows.parse(row, TransitCodec::readVersion).name().mount())) {
      TransitTable.purgeVersion(tx, key);
    }
  }

  @Override
  public void load(CommandTransaction tx, Bytes key, Bytes row) {
    if (key.startsWith(TransitTable.KEYS)) {
      TransitKey restored = Rows.parse(row, TransitCodec::readKey);
      Optional<TransitKey> live = TransitTable.key(tx, restored.name());
      TransitTable.put(tx, live.map(restored::withVersionsOf).orElse(restored));
    } else if (key.startsWith(TransitTable.VERSIONS)) {
      TransitVersion restored = Rows.parse(row, TransitCodec::readVersion);
      Optional<TransitVersion> live = tx.get(key, TransitCodec::readVersion);
      if (live.isEmpty() || !live.get().identity().equals(restored.identity())) {
        TransitTable.purgeVersion(tx, key);
        TransitTable.add(tx, restored.decryptOnly());
      }
    }
  }
}
