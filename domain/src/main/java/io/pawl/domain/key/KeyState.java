// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

/// Whether a key still encrypts new data.
public enum KeyState {
  /// Encrypts and decrypts.
  ACTIVE,
  /// Only decrypts.
  OLD
}
