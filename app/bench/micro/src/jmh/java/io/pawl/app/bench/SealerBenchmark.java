// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.Aead;
import com.google.crypto.tink.aead.AesGcmKey;
import com.google.crypto.tink.aead.AesGcmParameters;
import com.google.crypto.tink.aead.XAesGcmKey;
import com.google.crypto.tink.aead.XAesGcmParameters;
import com.google.crypto.tink.aead.internal.XAesGcm;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.util.SecretBytes;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Sealer;
import java.security.GeneralSecurityException;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// Encrypts a message with [Sealer], and with Tink's primitives. Tink's XAES-256-GCM is the same
/// cipher, with a random salt and nonce. Its AES-256-GCM derives no key for each message.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(MICROSECONDS)
@Fork(1)
// The JDK accelerates GCM only after thousands of calls, which takes seconds with long messages.
@Warmup(iterations = 7, time = 1)
@Measurement(iterations = 5, time = 400, timeUnit = MILLISECONDS)
public class SealerBenchmark {
  private static final int KEY_BYTES = 32;
  private static final int SALT_BYTES = 12;

  @Param({"256", "4096", "65536"})
  int bytes;

  private final byte[] context = new byte[32];
  private byte[] plaintext;
  private Sealer sealer;
  private Aead xaesGcm;
  private Aead aesGcm;

  @Setup
  @AccessesPartialKey
  public void setUp() throws GeneralSecurityException {
    plaintext = new byte[bytes];
    sealer = Sealers.withRandomKey(new DekId(1));
    xaesGcm =
        XAesGcm.create(
            XAesGcmKey.create(
                XAesGcmParameters.create(XAesGcmParameters.Variant.NO_PREFIX, SALT_BYTES),
                SecretBytes.randomBytes(KEY_BYTES),
                /* idRequirement= */ null));
    aesGcm =
        AesGcmJce.create(
            AesGcmKey.builder()
                .setParameters(
                    AesGcmParameters.builder()
                        .setKeySizeBytes(KEY_BYTES)
                        .setIvSizeBytes(12)
                        .setTagSizeBytes(16)
                        .build())
                .setKeyBytes(SecretBytes.randomBytes(KEY_BYTES))
                .build());
  }

  @Benchmark
  public byte[] sealer() {
    return sealer.seal(plaintext, context);
  }

  @Benchmark
  public byte[] tinkXaesGcm() throws GeneralSecurityException {
    return xaesGcm.encrypt(plaintext, context);
  }

  @Benchmark
  public byte[] tinkAesGcm() throws GeneralSecurityException {
    return aesGcm.encrypt(plaintext, context);
  }
}
