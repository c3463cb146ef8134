// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import io.pawl.ports.system.Entropy;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;

/// Reads random bytes, such as those of a key, directly from the operating system. If a virtual
/// machine is cloned, a generator within the process would be cloned with it, and both copies would
/// produce the same values.
public final class SystemEntropy implements Entropy {
  private final SecureRandom random;

  public SystemEntropy() {
    try {
      // Its generateSeed reads /dev/urandom unbuffered, and never blocks.
      random = SecureRandom.getInstance("NativePRNGNonBlocking");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(
          "NativePRNGNonBlocking is unavailable. Run on a Unix JDK.", e);
    }
  }

  @Override
  public void fill(byte[] bytes) {
    System.arraycopy(random.generateSeed(bytes.length), 0, bytes, 0, bytes.length);
  }
}
