// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Gives every request the same response.
record FixedHandler(Supplier<Record> response) implements PeerListener.Handler {
  @Override
  public Record respond(IncomingRequest request) {
    return response.get();
  }

  @Override
  public Fault unknownRoute() {
    return RequestError.REQUEST_MALFORMED.fault("");
  }

  @Override
  public void addHeaders(BiConsumer<String, Object> headers) {}
}
