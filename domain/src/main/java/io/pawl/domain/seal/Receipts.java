// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.WriterKey;
import java.util.Map;
import java.util.TreeMap;

/// Treats a committed registration as a receipt, which can be redeemed for the nonces of its epoch
/// only once. Thread-safe.
///
/// The registry accepts a retry of a registration, so a process can be granted the same epoch
/// twice. A second sequence for that epoch would repeat the nonces of the first.
public final class Receipts {
  private final ClusterId cluster;
  private final Map<WriterKey, LocalEpoch> lastRedeemed = new TreeMap<>();

  public Receipts(ClusterId cluster) {
    this.cluster = cluster;
  }

  /// Returns the nonce sequence of a committed registration.
  ///
  /// @param revision the revision that committed it. It serves only as evidence of the commit
  /// @throws IllegalArgumentException if this epoch or a later one has already been redeemed
  public synchronized NonceSequence redeem(Registration registration, long revision) {
    checkArgument(revision > 0, "Invalid revision %s for a registration.", revision);
    LocalEpoch latest = lastRedeemed.get(registration.rowKey());
    checkArgument(
        latest == null || registration.epoch().isAfter(latest),
        "Epoch %s has already been redeemed: %s.",
        latest,
        registration);
    lastRedeemed.put(registration.rowKey(), registration.epoch());
    return new NonceSequence(cluster, registration, NonceSequence.FIRST);
  }
}
