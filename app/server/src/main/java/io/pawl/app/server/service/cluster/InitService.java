// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import io.pawl.app.node.frontend.Initializer;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.service.access.AccessService;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.peers.Promise;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Starts a new cluster on this node. There is no quorum to ask whether a token has been revoked, so
 * these operations require a certificate.
 */
public record InitService(Initializer node) {

  public Operation<ClusterId> initialize() {
    return operation("cluster.init", context -> node.initialize());
  }

  public Operation<Void> uploadBackup(long offset, Bytes part) {
    return operation(
        "backup.upload",
        context -> {
          node.receiveBackup(offset, part);
          return null;
        });
  }

  /** Starts a cluster from the uploaded backup, in which these principals are suspended. */
  public Operation<ClusterId> restore(boolean keepTokens, List<String> denied) {
    return operation(
            "cluster.restore",
            context ->
                node.restore(
                    keepTokens,
                    backup ->
                        denied.stream()
                            .map(name -> AccessService.denialIn(backup, name, context))
                            .toList()))
        .withResources(
            Stream.concat(Stream.of(keepTokens ? "with tokens" : "without tokens"), denied.stream())
                .toList());
  }

  public Operation<ClusterId> recover(boolean force) {
    return operation("cluster.recover", context -> node.recover(force, context::authorize));
  }

  /** Fences this node's member, for the member that is recovering their cluster. */
  public Operation<Promise> leave(ClusterId cluster, NodeName recoverer) {
    return Operation.localWrite(
            "member.fence",
            new Permission.Join(recoverer),
            context -> context.blocking(() -> node.leave(cluster, recoverer)))
        .withResources(recoverer.value());
  }

  private static <T> Operation<T> operation(String name, Function<Context.Local, T> work) {
    return Operation.localWrite(
            name, Permission.OPERATOR, context -> context.blocking(() -> work.apply(context)))
        .certificateOnly();
  }
}
