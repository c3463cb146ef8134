// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.testkit.InMemoryKek;

/// Cannot unwrap what it has wrapped, like a load balancer in front of two different services.
public final class LossyKek extends InMemoryKek {
  public LossyKek() {
    super(8);
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    return new InMemoryKek(9).wrap(binding, dek);
  }
}
