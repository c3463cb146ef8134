// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.testkit.InMemoryKek;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A KEK that counts its calls and can go down, as a key service would. */
final class TestKek extends InMemoryKek {
  final AtomicInteger calls = new AtomicInteger();
  volatile boolean isAvailable = true;

  TestKek(int seed) {
    super(seed);
  }

  @Override
  public WrappedDek wrap(KeyBinding binding, SecretBytes dek) {
    call();
    return super.wrap(binding, dek);
  }

  @Override
  public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
    call();
    return super.unwrap(binding, wrapped);
  }

  private void call() {
    boolean isDown = !isAvailable;
    calls.incrementAndGet();
    if (isDown) {
      throw new Fault(Sentinel.KEK_UNAVAILABLE, "");
    }
  }
}
