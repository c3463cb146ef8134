// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.registry.Register;
import io.pawl.domain.seal.Envelope;
import io.pawl.ports.kek.KekError;
import io.pawl.ports.log.LogCipher;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;

/**
 * A fake cipher that produces well-formed envelopes under key 7 and detects tampering. It only
 * masks the plaintext, which is enough to hide it from a substring search. It treats every
 * registration as a prerequisite.
 */
final class FakeCipher implements LogCipher {
  private static final byte[] HEADER = {2, 0, 0, 0, 0, 7};

  volatile boolean canSeal = true;

  /** While this is false, {@link #open} fails as it would with the wrong KEK. */
  volatile boolean hasKey = true;

  final AtomicInteger opens = new AtomicInteger();
  final AtomicInteger failedOpens = new AtomicInteger();

  /** Runs on the leader, just before it appends a configuration or sends one with a snapshot. */
  volatile Runnable beforeConfiguration = () -> {};

  @Override
  public boolean isPrerequisite(Proposal proposal) {
    return proposal.command() instanceof Register;
  }

  @Override
  public BinaryOperator<byte[]> mac(List<Proposal> entry) {
    return this::seal;
  }

  @Override
  public byte[] macConfiguration(byte[] context) {
    beforeConfiguration.run();
    return seal(new byte[0], context);
  }

  @Override
  public boolean accepts(DekId key) {
    return key.value() == 7;
  }

  @Override
  public boolean canSeal() {
    return canSeal;
  }

  @Override
  public byte[] seal(byte[] plaintext, byte[] context) {
    return ByteBuffer.allocate(Envelope.OVERHEAD + plaintext.length)
        .put(HEADER)
        .put(digest(plaintext, context))
        .position(Envelope.OVERHEAD)
        .put(masked(plaintext))
        .array();
  }

  @Override
  public byte[] open(byte[] envelope, byte[] context) {
    opens.incrementAndGet();
    if (!hasKey) {
      failedOpens.incrementAndGet();
      throw new Fault(KekError.KEK_MISMATCH, "");
    }
    if (envelope.length < Envelope.OVERHEAD) {
      throw new Fault(CoreError.ENVELOPE_SHORT, "");
    }
    byte[] plaintext = masked(Arrays.copyOfRange(envelope, Envelope.OVERHEAD, envelope.length));
    if (Arrays.equals(seal(plaintext, context), envelope)) {
      return plaintext;
    }
    throw new Fault(CoreError.INTEGRITY, "");
  }

  private static byte[] digest(byte[] plaintext, byte[] context) {
    return Hashing.sha256().hashBytes(Bytes.concat(plaintext, context)).asBytes();
  }

  private static byte[] masked(byte[] plaintext) {
    byte[] masked = plaintext.clone();
    for (int i = 0; i < masked.length; i++) {
      masked[i] ^= 0x5a;
    }
    return masked;
  }
}
