// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.system;

import io.pawl.domain.machine.RequestId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.seal.RandomSource;
import java.nio.ByteBuffer;

/// A source of random bytes for keys and ids. Thread-safe.
public interface Entropy extends RandomSource {

  default ByteBuffer nextBytes(int length) {
    byte[] bytes = new byte[length];
    fill(bytes);
    return ByteBuffer.wrap(bytes);
  }

  /// An id for a proposal that a member makes on its own behalf.
  default RequestId requestId(long seenRevision) {
    ByteBuffer bytes = nextBytes(2 * Long.BYTES);
    return new RequestId(seenRevision, bytes.getLong(), bytes.getLong());
  }

  default Incarnation incarnation() {
    ByteBuffer bytes = nextBytes(2 * Long.BYTES);
    return new Incarnation(bytes.getLong(), bytes.getLong());
  }
}
