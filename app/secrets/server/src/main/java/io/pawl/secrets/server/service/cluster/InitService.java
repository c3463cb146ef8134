// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import com.google.common.collect.Streams;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.core.internal.node.frontend.Initializer;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.AccessService;
import io.pawl.secrets.server.state.access.AccessSlice;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Starts a new cluster on this node. There is no quorum to ask whether a token has been revoked, so
 * these operations require a certificate.
 */
public final class InitService {
  private final Initializer node;

  /** Who started the current upload of a backup. A restart discards the upload. */
  @GuardedBy("this")
  private Optional<Principal> uploader = Optional.empty();

  public InitService(Initializer node) {
    this.node = node;
  }

  public Operation<ClusterId> initialize() {
    return operation("cluster.init", context -> node.initialize());
  }

  public Operation<Void> uploadBackup(long offset, Bytes part) {
    return operation(
        "backup.upload",
        context -> {
          receive(offset, part, context.principal());
          return null;
        });
  }

  /**
   * Starts a cluster from the uploaded backup, in which these principals are suspended.
   *
   * @param denied must exist in the backup
   * @param deniedNew need not exist in the backup
   */
  public Operation<ClusterId> restore(
      boolean keepTokens, List<String> denied, List<String> deniedNew) {
    return operation(
            "cluster.restore", context -> restoreUpload(context, keepTokens, denied, deniedNew))
        .withResources(
            Streams.concat(
                    Stream.of(keepTokens ? "with tokens" : "without tokens"),
                    denied.stream(),
                    deniedNew.stream())
                .toList());
  }

  private synchronized void receive(long offset, Bytes part, Principal caller) {
    if (offset != 0) {
      requireUploader(caller);
    }
    node.receiveBackup(offset, part);
    uploader = Optional.of(caller);
  }

  /** Restores the caller's own upload, unless that backup denies the caller. */
  private synchronized ClusterId restoreUpload(
      Context.Local context, boolean keepTokens, List<String> denied, List<String> deniedNew) {
    requireUploader(context.principal());
    return node.restore(
        backup -> {
          context.authorize(backup);
          for (Command denial : AccessService.denialsIn(backup, denied, deniedNew, context)) {
            denial.decide(backup).toResult().orThrow();
          }
          if (!keepTokens) {
            AccessSlice.removeCredentials(backup);
          }
        });
  }

  /** An empty node knows no denials, so being an operator must not be enough to use an upload. */
  private synchronized void requireUploader(Principal caller) {
    if (uploader.isPresent() && !uploader.get().equals(caller)) {
      throw RequestError.NOT_PERMITTED.fault(
          "The backup on this node was uploaded by %s. If that is unexpected, restart the node without"
              + " that name in --operators. Then run `pawl init --from` again.",
          uploader.get().name());
    }
  }

  public Operation<ClusterId> recover(boolean force, List<String> morePeers) {
    return operation(
        "cluster.recover", context -> node.recover(force, morePeers, context::authorize));
  }

  private static <T> Operation<T> operation(String name, Function<Context.Local, T> work) {
    return Operation.localWrite(
            name, Permission.OPERATOR, context -> context.blocking(() -> work.apply(context)))
        .certificateOnly();
  }
}
