// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.testkit.FakeLogCipher;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;

/// A fake cipher that can lack its key, and that reports what the log does with it.
final class FakeCipher extends FakeLogCipher {
  /// While this is false, [#verify] fails as it would with the wrong KEK.
  volatile boolean hasKey = true;

  /// While this is true, [#admit] checks nothing, like a leader with a bug.
  volatile boolean admitsAnything;

  /// While this is true, a leader can append only configurations.
  volatile boolean refusesEntries;

  final AtomicInteger verifications = new AtomicInteger();
  final AtomicInteger failedVerifications = new AtomicInteger();

  /// Runs on the leader, just before it appends a configuration or sends one with a snapshot.
  volatile Runnable beforeConfiguration = () -> {};

  @Override
  public Proposal admit(Proposal proposal) {
    return admitsAnything ? proposal : super.admit(proposal);
  }

  @Override
  public BinaryOperator<byte[]> mac(List<Proposal> entry) {
    if (refusesEntries) {
      throw new Fault(KekError.KEK_UNAVAILABLE, "");
    }
    return super.mac(entry);
  }

  @Override
  public byte[] macConfiguration(byte[] context) {
    beforeConfiguration.run();
    return super.macConfiguration(context);
  }

  @Override
  public byte[] verify(byte[] envelope, byte[] context) {
    verifications.incrementAndGet();
    if (!hasKey) {
      failedVerifications.incrementAndGet();
      throw new Fault(KekError.KEK_MISMATCH, "");
    }
    return super.verify(envelope, context);
  }
}
