// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.registry.Registration;

/// Creates a nonce sequence without a receipt.
public final class NonceViolations {
  private NonceViolations() {}

  static NonceSequence open(ClusterId cluster, Registration registration) {
    return new NonceSequence(cluster, registration, 1);
  }
}
