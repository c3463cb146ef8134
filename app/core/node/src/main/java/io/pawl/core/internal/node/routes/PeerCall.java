// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.routes;

import com.google.common.collect.ImmutableSet;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.domain.registry.NodeName;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A request to a {@link PeerRoute} that has been parsed, but has had no effect yet. A listener runs
 * its work only for a member, unless a trait says otherwise.
 *
 * @param name identifies the operation in audit logs and metrics
 * @param sender present if only one node may make this request
 */
public record PeerCall(String name, Work work, Optional<Sender> sender, Set<Trait> traits) {

  /** Produces the body of the response. Its future may complete on any thread. */
  @FunctionalInterface
  public interface Work {
    CompletableFuture<Record> run(Threads threads);
  }

  /**
   * The node that a request claims to come from, which the listener must compare with the caller's
   * certificate.
   *
   * @param auditedAs how an audit log refers to it
   */
  public record Sender(NodeName node, String auditedAs) {}

  /** What a listener that also has clients, or an audit log, needs to know about a call. */
  public enum Trait {
    /** It only reports the health of members, so any authenticated client may make it too. */
    MONITORING,
    /** It is a routine part of running a cluster, so only a denial is worth auditing. */
    ROUTINE,
    /** A node makes it in order to join, which a disputed clock must not prevent (ADR 0072). */
    PRECEDES_JOIN
  }

  static PeerCall of(String name, Work work) {
    return new PeerCall(name, work, Optional.empty(), Set.of());
  }

  PeerCall onlyFrom(NodeName node, String auditedAs) {
    return new PeerCall(name, work, Optional.of(new Sender(node, auditedAs)), traits);
  }

  PeerCall with(Trait... more) {
    return new PeerCall(
        name, work, sender, ImmutableSet.<Trait>builder().addAll(traits).add(more).build());
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }
}
