// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import io.pawl.core.internal.node.routes.RouteContext;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.support.Timers;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The transport of a standalone node. A member that asks all members also asks itself, so this
/// delivers such requests without a socket. Every other address is unreachable.
public final class InProcessTransport implements Transport {
  private final Executor workers;
  private volatile Optional<Supplier<RouteContext>> self = Optional.empty();

  public InProcessTransport(ThreadOwner threads) {
    this.workers = threads.pool(ThreadRole.PEER, ThreadOwner.UNLIMITED);
  }

  /// Starts to deliver requests. Until then, this node is unreachable too.
  public void listen(Supplier<RouteContext> node) {
    self = Optional.of(node);
  }

  @Override
  public <T extends Record> CompletableFuture<T> send(
      String address, PeerRequest request, Duration timeout, Class<T> type) {
    if (self.isEmpty() || !address.equals(Address.NONE.advertised().toString())) {
      return CompletableFuture.failedFuture(
          new ConnectException("A standalone node cannot reach %s.".formatted(address)));
    }
    try {
      CompletableFuture<T> response =
          CompletableFuture.supplyAsync(() -> type.cast(respond(request)), workers);
      return Timers.orTimeout(response, timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException closed) {
      return CompletableFuture.failedFuture(closed);
    }
  }

  /// Serves a request. Any failure becomes a fault without a cause, as it would on a network,
  /// because callers take the root cause for the refusal.
  private Record respond(PeerRequest request) {
    try {
      return Responder.respond(
          self.orElseThrow().get(), request.route(), request, /* accessCheck= */ _ -> {});
    } catch (RuntimeException e) {
      Fault refusal = Failures.faultOf(e);
      throw new Fault(refusal.sentinel(), refusal.detail());
    }
  }

  @Override
  public String url(String address) {
    return address;
  }
}
