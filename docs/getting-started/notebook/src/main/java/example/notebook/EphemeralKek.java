// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.system.Entropy;
import java.util.Optional;

/** A random KEK that exists only in memory. Once it is closed, nothing can decrypt the data. */
final class EphemeralKek implements Kek {
  private final Entropy entropy;
  private final SecretBytes key;

  EphemeralKek(Entropy entropy) {
    this.entropy = entropy;
    this.key = SecretBytes.filledBy(entropy::fill);
  }

  @Override
  public String kind() {
    return "ephemeral";
  }

  @Override
  public String id() {
    return KeyWrap.id(key);
  }

  @Override
  public WrappedDek wrap(KeyBinding binding, SecretBytes dek) {
    byte[] nonce = new byte[KeyWrap.NONCE_LENGTH];
    entropy.fill(nonce);
    return KeyWrap.wrap(key, binding, dek, Bytes.wrap(nonce));
  }

  @Override
  public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
    return KeyWrap.unwrap(key, binding, wrapped);
  }

  @Override
  public void close() {
    key.close();
  }
}
