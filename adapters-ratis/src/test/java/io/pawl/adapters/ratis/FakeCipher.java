// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.ports.testkit.FakeLogCipher;
import java.util.concurrent.atomic.AtomicInteger;

/** A fake cipher that can lack its key, and that reports what the log does with it. */
final class FakeCipher extends FakeLogCipher {
  /** While this is false, {@link #open} fails as it would with the wrong KEK. */
  volatile boolean hasKey = true;

  final AtomicInteger opens = new AtomicInteger();
  final AtomicInteger failedOpens = new AtomicInteger();

  /** Runs on the leader, just before it appends a configuration or sends one with a snapshot. */
  volatile Runnable beforeConfiguration = () -> {};

  @Override
  public byte[] macConfiguration(byte[] context) {
    beforeConfiguration.run();
    return super.macConfiguration(context);
  }

  @Override
  public byte[] open(byte[] envelope, byte[] context) {
    opens.incrementAndGet();
    if (!hasKey) {
      failedOpens.incrementAndGet();
      throw new Fault(KekError.KEK_MISMATCH, "");
    }
    return super.open(envelope, context);
  }
}
