// SPDX-License-Identifier: Apache-2.0
package example.cards;

import java.time.Instant;
import java.util.UUID;

/// A stored card.
record Card(UUID token, CardNumber number, Instant expiresAt, long version) {
  static Card create(UUID token, CardNumber number, Instant expiresAt) {
    return new Card(token, number, expiresAt, 1);
  }

  Card renewedUntil(Instant newExpiry) {
    return new Card(token, number, newExpiry, version + 1);
  }
}
