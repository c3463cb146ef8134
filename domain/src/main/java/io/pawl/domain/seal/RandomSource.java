// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

/// A source of cryptographically strong random bytes. Thread-safe.
@FunctionalInterface
public interface RandomSource {

  /// Fills the array with random bytes.
  void fill(byte[] bytes);
}
