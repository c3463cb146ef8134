// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.Map;

/// Checks all envelopes of a test. No two of them may have the same key and nonce, whatever their
/// salts are, so the registry must work without the second line of defense.
final class Auditor {
  private final Map<Use, Bytes> seen = new HashMap<>();

  private record Use(DekId dek, Nonce nonce) {}

  /// Returns the decoded envelope. Throws an [AssertionError] if its nonce was used before.
  synchronized Envelope see(byte[] bytes) {
    Bytes whole = Bytes.copyOf(bytes);
    Envelope envelope =
        Envelope.decode(whole)
            .orElse(malformed -> {
              throw new AssertionError(malformed.detail());
            });
    Bytes before = seen.putIfAbsent(new Use(envelope.dek(), envelope.nonce()), whole);
    if (before != null) {
      throw new AssertionError(
          "Two envelopes under key %s have the nonce of %s."
              .formatted(envelope.dek(), envelope.nonce()));
    }
    return envelope;
  }

  synchronized int count() {
    return seen.size();
  }
}
