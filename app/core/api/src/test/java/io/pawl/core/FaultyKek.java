// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.testkit.InMemoryKek;
import java.util.Optional;

/// A KEK with a hook that can fail or block its unwrapping.
final class FaultyKek extends InMemoryKek {
  volatile Runnable beforeUnwrap = () -> {};

  FaultyKek() {
    super(1);
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    beforeUnwrap.run();
    return super.unwrap(binding, wrapped);
  }
}
