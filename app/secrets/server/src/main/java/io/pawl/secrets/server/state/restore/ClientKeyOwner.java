// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Restorable;
import io.pawl.secrets.server.state.mount.Mountable;

/**
 * A slice whose mounts hold keys for ciphertexts that clients store elsewhere. A restore cannot
 * roll those back, so it keeps these mounts. The slice's {@link #merge} must keep each of their
 * versions, unless the backup has a different one in the same row.
 */
public interface ClientKeyOwner extends Mountable, Restorable {
  /** Identifies a version of a key, whichever storage key its material is encrypted under. */
  record KeyVersion(long mount, String name, long number, DekId id, long createdAt) {}

  /** The prefix of the table that has one row per version. */
  Bytes versionTable();

  KeyVersion versionIn(Bytes row);
}
