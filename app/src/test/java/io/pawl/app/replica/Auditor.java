// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.seal.Salt;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeSlot;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks all envelopes of a test. No two of them may have the same key and nonce, whatever their
 * salts are, and no two sessions may have the same salt. So each of the two protections must work
 * without the other.
 */
final class Auditor {
  private final Map<Use, Bytes> seen = new HashMap<>();

  private final Map<Salt, Session> sessions = new HashMap<>();

  private record Use(DekId dek, Nonce nonce) {}

  private record Session(DekId dek, NodeSlot slot, LocalEpoch epoch) {}

  /**
   * Returns the decoded envelope. Throws an {@link AssertionError} if its nonce or salt was used
   * before.
   */
  synchronized Envelope see(byte[] bytes) {
    Bytes whole = Bytes.copyOf(bytes);
    Envelope envelope =
        Envelope.decode(whole)
            .orElse(
                malformed -> {
                  throw new AssertionError(malformed.detail());
                });
    Bytes before = seen.putIfAbsent(new Use(envelope.dek(), envelope.nonce()), whole);
    if (before != null) {
      throw new AssertionError(
          "Two values under key %s have the nonce of %s."
              .formatted(envelope.dek(), envelope.nonce()));
    }
    requireSaltOfOneSession(envelope);
    return envelope;
  }

  private void requireSaltOfOneSession(Envelope envelope) {
    Nonce nonce = envelope.nonce();
    Session session = new Session(envelope.dek(), nonce.slot(), nonce.epoch());
    Session before = sessions.putIfAbsent(envelope.salt(), session);
    if (before != null && !before.equals(session)) {
      throw new AssertionError(
          "Two sessions have the salt %s: %s and %s.".formatted(envelope.salt(), before, session));
    }
  }

  synchronized int count() {
    return seen.size();
  }
}
