// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

/**
 * The randomness and the clock that salts are made from. Both are needed, because clones of a
 * running virtual machine may read the same random bytes. Thread-safe.
 */
public interface SaltSource {

  /** Fills the array with random bytes from the operating system, without buffering. */
  void fill(byte[] bytes);

  /** The time in nanoseconds, at the best available resolution. */
  long nanos();
}
