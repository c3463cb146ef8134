// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import io.pawl.ports.Entropy;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;

/**
 * Draws salts and incarnations from the operating system. A generator in this process would be
 * copied with it, and the copies would draw the same ones.
 */
public final class SystemRandom implements Entropy {
  private final SecureRandom random;

  public SystemRandom() {
    try {
      // Reads /dev/urandom without a buffer, and never blocks.
      random = SecureRandom.getInstance("NativePRNGNonBlocking");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK on a Unix reads /dev/urandom.", e);
    }
  }

  @Override
  public void fill(byte[] bytes) {
    System.arraycopy(random.generateSeed(bytes.length), 0, bytes, 0, bytes.length);
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }
}
