// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.seal.MacEnvelope;

/// Authenticates the entries of a log, so that nobody without the key can change, forge or reorder
/// them. A MAC needs no nonce, so it can protect the registrations from which all nonces come.
/// Thread-safe.
///
/// That is all the protection that a log needs if it has one key, and its commands hold no secret.
/// [LogCipher] adds key rotation and encrypted commands.
public interface LogMac {
  /// Returns an encoded [MacEnvelope] of the content. Never blocks.
  ///
  /// @param context is authenticated but not stored, such as the position of an entry
  byte[] authenticate(byte[] content, byte[] context);

  /// Checks an envelope, and returns its content.
  ///
  /// @throws io.pawl.domain.fault.Fault `INTEGRITY` or `KEY_UNKNOWN` unless [#authenticate]
  ///   returned that envelope for the same context
  byte[] verify(byte[] envelope, byte[] context);
}
