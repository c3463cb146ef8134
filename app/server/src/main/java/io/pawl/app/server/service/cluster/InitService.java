// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Starts a new cluster on this node. There is no quorum to ask whether a token has been revoked, so
 * these operations require an operator's certificate.
 */
public record InitService(Initializer node) {

  /** What turns this node into the first member of a cluster. Its methods block. */
  public interface Initializer {
    /** Starts an empty cluster. */
    ClusterId initialize();

    /** Stores a part of the backup for {@link #restore}. */
    void receiveBackup(long offset, Bytes part);

    /** Starts a cluster from the backup that was received, with or without its tokens. */
    ClusterId restore(boolean keepTokens);

    /**
     * Starts a cluster from this node's own data, unless its cluster can still elect a leader.
     *
     * @param force whether to proceed even if acknowledged writes could be lost
     * @param authorization must accept the state that would be recovered
     */
    ClusterId recover(boolean force, Consumer<State> authorization);
  }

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

  public Operation<ClusterId> restore(boolean keepTokens) {
    return operation("cluster.restore", context -> node.restore(keepTokens))
        .withResources(keepTokens ? "with tokens" : "without tokens");
  }

  public Operation<ClusterId> recover(boolean force) {
    return operation("cluster.recover", context -> node.recover(force, context::authorize));
  }

  private static <T> Operation<T> operation(String name, Function<Context.Local, T> work) {
    return Operation.localWrite(
            name, Permission.OPERATOR, context -> context.blocking(() -> work.apply(context)))
        .certificateOnly();
  }
}
