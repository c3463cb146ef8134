// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.transit.KeyMaterial;
import io.pawl.domain.transit.TransitChange;
import io.pawl.domain.transit.TransitKey;
import io.pawl.domain.transit.TransitName;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/** Commands for transit keys, in the mount that follows the bootstrap. */
final class TransitFixtures {
  static final long MOUNT_ID = 2;
  static final TransitName KEY = new TransitName(MOUNT_ID, "k");

  /** The key of the row that counts the mount's bytes. */
  static final Bytes SIZE = Bytes.utf8("!transit-bytes|").concat(Rows.u64(MOUNT_ID));

  private TransitFixtures() {}

  static KeyMaterial material(long id, DekId storageKey) {
    Bytes secret = Bytes.wrap(new byte[SecretBytes.LENGTH]);
    return new KeyMaterial(new DekId(id), 5, UnencryptedEnvelope.of(storageKey, secret));
  }

  static Command createKey(long id) {
    return createKey(KEY, id);
  }

  static Command createKey(TransitName name, long id) {
    return new Command.ChangeTransit(
        new TransitChange.Create(name, 0, material(id, TestState.STORAGE)));
  }

  static Command rotateKey(KeyMaterial material) {
    return new Command.ChangeTransit(new TransitChange.Rotate(KEY, Optional.empty(), material));
  }

  static Command setMinimums(long available, long decryption, long encryption) {
    TransitKey.Update update =
        new TransitKey.Update(
            Optional.of(available),
            Optional.of(decryption),
            Optional.of(encryption),
            Optional.empty(),
            Optional.empty());
    return new Command.ChangeTransit(new TransitChange.Configure(KEY, update));
  }

  static Command deleteKey() {
    return new Command.ChangeTransit(new TransitChange.Delete(KEY));
  }
}
