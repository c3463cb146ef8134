// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import io.pawl.domain.fault.Fault;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Carries the requests of a [PeerClient].
public interface Transport {
  /// Sends a request once. Fails with the receiver's own [Fault] if it refuses.
  ///
  /// @param address as `HOST:PORT`
  <T extends Record> CompletableFuture<T> send(
      String address, PeerRequest request, Duration timeout, Class<T> type);

  /// Returns the URL of the node at an address.
  String url(String address);
}
