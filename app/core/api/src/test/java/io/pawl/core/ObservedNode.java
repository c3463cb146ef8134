// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.frontend.Frontend;
import io.pawl.core.internal.node.frontend.Standby;
import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.node.peers.ApplicationFrontend;
import io.pawl.core.internal.node.repair.Scrubber;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.support.ResourceStack;
import java.io.Serializable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A node in this JVM, with access to the internals that the API does not report. */
final class ObservedNode {
  /**
   * A function that runs in the JVM of a node. It may capture and return only serializable values.
   */
  interface Query<T> extends Serializable {
    T apply(ObservedNode node);
  }

  private final Multiset<Scrubber.Outcome> scrubs = ConcurrentHashMultiset.create();
  private final AtomicInteger memberStops = new AtomicInteger();
  private final Node node;
  private volatile @Nullable Standby standby;
  private volatile @Nullable Replica replica;

  ObservedNode(NodeConfig config) {
    node = new Node(RunningNode.start(config.build(Observer::new), config.settings(), cause -> {}));
  }

  Node node() {
    return node;
  }

  Database database() {
    return node.database();
  }

  /** Returns the replica of the member that has started last. */
  Replica replica() {
    return requireNonNull(replica);
  }

  /** Returns the status of the member, unless it is not serving. */
  Optional<MemberStatus> status() {
    return requireNonNull(standby).isServing()
        ? Optional.of(replica().consensus().cluster().self().get())
        : Optional.empty();
  }

  ClusterId cluster() {
    return status().orElseThrow().cluster();
  }

  boolean isSuspended() {
    return requireNonNull(standby).storedMember().isPresent();
  }

  /** Checks now, whereas {@link Node#health} returns the result of an earlier check. */
  String notReadyReason() {
    try {
      node.awaitReady(Duration.ZERO);
      return "";
    } catch (Fault notReady) {
      return notReady.detail();
    }
  }

  int scrubs(Scrubber.Outcome outcome) {
    return scrubs.count(outcome);
  }

  /** Returns how often the node has stopped its member, as it does before each repair. */
  int memberStops() {
    return memberStops.get();
  }

  /** The default frontend, which also records what the node tells it. */
  private final class Observer implements Frontend {
    private final Frontend frontend;

    Observer(Context context) {
      frontend = new ApplicationFrontend(context);
      standby = context.standby();
    }

    @Override
    public void listen(ResourceStack resources) {
      frontend.listen(resources);
    }

    @Override
    public void attach(Replica started, Readiness readiness, ResourceStack resources) {
      frontend.attach(started, readiness, resources);
      replica = started;
      resources.add(memberStops::incrementAndGet);
    }

    @Override
    public void onScrub(Scrubber.Outcome outcome) {
      scrubs.add(outcome);
    }

    @Override
    public void close() {
      frontend.close();
    }
  }
}
