// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.hash.HashCode;
import io.pawl.app.api.MemberStatus;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.app.server.state.succession.Predecessors;
import io.pawl.app.server.state.succession.Succession;
import io.pawl.app.server.state.succession.SuccessionSlice;
import io.pawl.app.server.state.succession.Successor;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.Result;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.error.KekError;
import io.pawl.ports.error.StoreError;
import java.util.concurrent.CompletableFuture;

/**
 * Restores a backup on a running cluster, in three requests to one member (ADR 0081). They require
 * an operator's certificate, because the caller's token would not survive the restore.
 */
public record RestoreService(Stage stage, ClusterView cluster) {
  /** A member needs room for two copies of the backup, and for a store with its overhead. */
  private static final int DISK_SPACE_FACTOR = 4;

  /** Where this node builds the new cluster, next to the running one. Its methods block. */
  public interface Stage {
    /** Stores a part of the backup. Offset 0 starts a new upload. */
    void receive(long offset, Bytes part);

    /** Derives the new cluster's state from the upload, provided that it has this SHA-256 hash. */
    Successor prepare(HashCode upload, boolean keepTokens, long seenRevision);

    /** Returns the prepared cluster with this id, and keeps it from expiring. */
    Successor claim(ClusterId prepared);
  }

  public Operation<Void> upload(long offset, Bytes part) {
    return step(
        "restore.upload",
        context ->
            context.blocking(
                () -> {
                  stage.receive(offset, part);
                  return null;
                }));
  }

  /** Does everything that can fail because of the backup, while the cluster keeps serving. */
  public Operation<Successor> prepare(HashCode upload, long length, boolean keepTokens) {
    return step(
            "restore.prepare",
            context -> {
              long revision = context.state().revision();
              return context
                  .resume(cluster.memberStatuses())
                  .thenAccept(
                      reports ->
                          reports.stream()
                              .flatMap(report -> report.status().stream())
                              .forEach(member -> requireAbleToFollow(member, length)))
                  .thenCompose(
                      able -> context.blocking(() -> stage.prepare(upload, keepTokens, revision)));
            })
        .withResources(upload.toString(), keepTokens ? "with tokens" : "without tokens");
  }

  private void requireAbleToFollow(MemberStatus member, long backupLength) {
    if (!member.kekIds().containsAll(cluster.self().get().kekIds())) {
      throw KekError.KEK_MISMATCH.fault(
          "%s lacks a KEK that this member has, and that the backup may need.",
          member.member().node());
    }
    long needed = member.disk().reserve() + DISK_SPACE_FACTOR * backupLength;
    if (member.disk().free() < needed) {
      throw StoreError.DISK_SPACE_LOW.fault(
          "%s needs %s free bytes for the restore, but has %s. If its backups share that disk, move some.",
          member.member().node(), needed, member.disk().free());
    }
  }

  /** Ends this cluster. Its members then move to the prepared one by themselves. */
  public Operation<Result.Done> commit(ClusterId prepared) {
    return step("restore.commit", context -> handOver(prepared, context))
        .withResources(prepared.toString())
        .ignoringIdempotencyKey();
  }

  private CompletableFuture<Result.Done> handOver(ClusterId prepared, Context.Write context) {
    SuccessionSlice.relyOnFence(context.state());
    return context
        .blocking(() -> stage.claim(prepared))
        .thenCompose(successor -> context.propose(new Succession.HandOver(successor)))
        .thenApply(Result::orThrow);
  }

  /** The clusters that this one has replaced. Their members ask before they follow it. */
  public Operation<Predecessors> predecessors() {
    return Operation.read(
            "cluster.predecessors",
            Permission.AUTHENTICATED,
            context -> completedFuture(SuccessionSlice.predecessors(context.state())))
        .auditOnlyIfDenied();
  }

  private static <T> Operation<T> step(String name, Operation.Body<Context.Write, T> body) {
    return Operation.readThenWrite(
            name,
            Permission.OPERATOR,
            context -> {
              if (ClusterVersion.V2.isAfter(context.state().clusterVersion())) {
                throw CoreError.UPGRADE_REQUIRED.fault(
                    "Restoring a running cluster needs cluster version 2.");
              }
              return body.run(context);
            })
        .certificateOnly();
  }
}
