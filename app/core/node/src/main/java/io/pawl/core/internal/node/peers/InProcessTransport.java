// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.node.routes.LocalNode;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.support.CachedThreads;
import io.pawl.ports.support.Timers;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transport of a standalone node. A member that asks all members also asks itself, so this
 * delivers such requests without a socket. Every other address is unreachable.
 */
public final class InProcessTransport implements Transport, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(InProcessTransport.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final Supplier<LocalNode> self;
  private final ExecutorService workers = new CachedThreads("pawl-peer");

  public InProcessTransport(Supplier<LocalNode> self) {
    this.self = self;
  }

  @Override
  public <T extends Record> CompletableFuture<T> send(
      String address, PeerRequest request, Duration timeout, Class<T> type) {
    if (!address.equals(Address.NONE.advertised().toString())) {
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

  /** Refuses with a fault that has no cause, as if it had crossed a network. */
  private Record respond(PeerRequest request) {
    try {
      return Responder.respond(self.get(), request.route(), request, call -> {});
    } catch (RuntimeException e) {
      Fault refusal = Failures.faultOf(e);
      throw new Fault(refusal.sentinel(), refusal.detail());
    }
  }

  @Override
  public String url(String address) {
    return address;
  }

  /**
   * Call this after the member has stopped. Stopping it fails the requests that were waiting for
   * it.
   */
  @Override
  public void close() {
    workers.shutdown();
    if (!Uninterruptibles.awaitTerminationUninterruptibly(workers, CLOSE_TIMEOUT)) {
      LOG.warn("A request is still running after this node has stopped.");
    }
  }
}
