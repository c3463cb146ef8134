// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.testkit.InMemoryKek;
import java.util.Optional;

/// The same key as [TestStates#KEK], in a service that can go down.
public final class RemoteKek extends InMemoryKek {
  public boolean isDown;

  /// How often it has been asked to unwrap a key.
  public int unwraps;

  public RemoteKek() {
    super(1);
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    requireUp();
    return super.wrap(binding, dek);
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    unwraps++;
    requireUp();
    return super.unwrap(binding, wrapped);
  }

  private void requireUp() {
    if (isDown) {
      throw KekError.KEK_UNAVAILABLE.fault("The key service is down.");
    }
  }
}
