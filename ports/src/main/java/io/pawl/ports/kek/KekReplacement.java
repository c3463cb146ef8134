// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.kek;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.visibility.Internal;
import java.util.List;
import java.util.Optional;

/// The pair of KEKs that a process holds during a KEK replacement. It unwraps with either one, so
/// it works both before and after the cluster's keys are rewrapped. All other operations use the
/// new KEK. A caller that must wrap with the cluster's KEK picks that from [#all].
@Internal
public final class KekReplacement implements Kek {
  private final Kek newKek;
  private final Kek oldKek;

  public KekReplacement(Kek newKek, Kek oldKek) {
    this.newKek = newKek;
    this.oldKek = oldKek;
  }

  @Override
  public String kind() {
    return newKek.kind();
  }

  @Override
  public List<Kek> all() {
    return List.of(newKek, oldKek);
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    return newKek.wrap(binding, dek);
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    return newKek.unwrap(binding, wrapped).or(() -> oldKek.unwrap(binding, wrapped));
  }

  @Override
  public String id() {
    return newKek.id();
  }

  @Override
  public void close() {
    try (oldKek) {
      newKek.close();
    }
  }
}
