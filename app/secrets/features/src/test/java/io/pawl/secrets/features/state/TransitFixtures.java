// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.transit.state.KeyMaterial;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitName;
import java.util.Optional;

/** Commands for transit keys, in the mount that follows the bootstrap. */
public final class TransitFixtures {
  public static final long MOUNT_ID = 2;
  public static final TransitName KEY = new TransitName(MOUNT_ID, "k");

  /** The key of the row that counts the mount's bytes. */
  public static final Bytes SIZE = Bytes.utf8("!transit-bytes|").concat(Rows.u64(MOUNT_ID));

  private TransitFixtures() {}

  public static KeyMaterial material(long id, DekId storageKey) {
    Bytes secret = Bytes.wrap(new byte[SecretBytes.LENGTH]);
    return new KeyMaterial(new DekId(id), 5, UnencryptedEnvelope.of(storageKey, secret));
  }

  public static Command createKey(long id) {
    return createKey(KEY, id);
  }

  public static Command createKey(TransitName name, long id) {
    return new TransitChange.Create(name, 0, material(id, KeyFixtures.STORAGE));
  }

  public static Command rotateKey(KeyMaterial material) {
    return new TransitChange.Rotate(KEY, Optional.empty(), material);
  }

  public static Command setMinimums(long available, long decryption, long encryption) {
    TransitKey.Update update =
        new TransitKey.Update(
            Optional.of(available),
            Optional.of(decryption),
            Optional.of(encryption),
            Optional.empty(),
            Optional.empty());
    return new TransitChange.Configure(KEY, update);
  }

  public static Command deleteKey() {
    return new TransitChange.Delete(KEY);
  }
}
