// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.wire.Bytes;
import java.util.concurrent.atomic.AtomicLong;

/** A fake whose "random" bytes are constant, and whose clock moves only when told to. */
public final class FakeSaltSource implements SaltSource {
  private final byte[] random;
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong fills = new AtomicLong();

  private FakeSaltSource(byte[] random) {
    this.random = random;
  }

  /** Returns a source that yields this salt until its clock is advanced. */
  public static FakeSaltSource of(Bytes salt) {
    return new FakeSaltSource(salt.toArray());
  }

  /** Advances the clock. A negative duration moves it backward. */
  void advance(long deltaNanos) {
    nanos.addAndGet(deltaNanos);
  }

  /** How often random bytes were requested. */
  long fills() {
    return fills.get();
  }

  @Override
  public void fill(byte[] bytes) {
    fills.incrementAndGet();
    System.arraycopy(random, 0, bytes, 0, bytes.length);
  }

  @Override
  public long nanos() {
    return nanos.get();
  }
}
