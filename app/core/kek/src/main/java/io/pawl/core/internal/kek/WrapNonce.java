// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.wire.Bytes;
import java.security.SecureRandom;

/// The nonce with which a KEK wraps a key. Random nonces are safe for 2^32 wraps under one KEK, and
/// a cluster has only a few thousand keys.
final class WrapNonce {
  private static final SecureRandom RANDOM = new SecureRandom();

  private WrapNonce() {}

  static Bytes generate() {
    byte[] nonce = new byte[KeyWrap.NONCE_LENGTH];
    RANDOM.nextBytes(nonce);
    return Bytes.wrap(nonce);
  }
}
