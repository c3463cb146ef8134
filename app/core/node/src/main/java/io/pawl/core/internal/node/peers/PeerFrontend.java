// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.node.frontend.Frontend;
import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.node.routes.LocalNode;
import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.core.internal.protocol.tls.MemberCredentials;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.fault.RequestError;
import io.pawl.ports.support.CachedThreads;
import io.pawl.ports.support.ResourceStack;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The default frontend, which serves each {@link PeerRoute} to members and to nobody else. */
public final class PeerFrontend implements Frontend {
  private static final Logger LOG = LoggerFactory.getLogger(PeerFrontend.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final ExecutorService workers = new CachedThreads("pawl-peer");
  private final Context node;
  private final LocalNode inStandby;
  private volatile LocalNode attached;

  public PeerFrontend(Context node) {
    this.node = node;
    inStandby = new LocalNode(node.standby(), node.initializer());
    attached = inStandby;
  }

  @Override
  public void listen(ResourceStack resources) {
    if (node.settings().isStandalone()) {
      return;
    }
    resources
        .add(
            new PeerListener(
                Optional.ofNullable(node.credentials()).map(MemberCredentials::members),
                this::respond,
                workers))
        .listen(node.settings().http());
  }

  @Override
  public void attach(Replica replica, Readiness readiness, ResourceStack resources) {
    attached = inStandby.with(replica);
  }

  private Record respond(PeerListener.Request request) {
    PeerRoute route =
        PeerRoute.find(request.method(), request.path())
            .orElseThrow(
                () -> RequestError.REQUEST_MALFORMED.fault("This address serves only members."));
    return Responder.respond(
        current(), route, request, sender -> request.requireFrom(sender.node()));
  }

  private LocalNode current() {
    // Read the field before calling isServing(). A member that is attached after that check may not
    // be allowed to serve yet.
    LocalNode withMember = attached;
    return node.standby().isServing() ? withMember : inStandby;
  }

  /** Runs after the member has stopped, which fails the requests that were waiting for it. */
  @Override
  public void close() {
    workers.shutdown();
    if (!Uninterruptibles.awaitTerminationUninterruptibly(workers, CLOSE_TIMEOUT)) {
      LOG.warn("A request from another member is still running after this node has stopped.");
    }
  }
}
