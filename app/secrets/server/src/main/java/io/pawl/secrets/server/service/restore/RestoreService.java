// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.restore;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.math.LongMath.saturatedAdd;
import static com.google.common.math.LongMath.saturatedMultiply;

import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.RowCount;
import io.pawl.secrets.api.ClusterApi.RestoreStatus;
import io.pawl.secrets.api.ClusterApi.RestoreStatus.Outcome;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.cluster.ClientShortagePolicy;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.restore.Restore;
import io.pawl.secrets.server.state.restore.RestoreChange;
import io.pawl.secrets.server.state.restore.RestoreChange.Action;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests that restore a backup on a running cluster (ADR 0090). The member that begins a
 * restore must also receive the backup, and any member serves the other requests. All require an
 * operator's certificate, because the caller's token would not survive the restore.
 */
public final class RestoreService implements AutoCloseable {
  /** Room for the log entries, the staged rows, the restored rows and a snapshot. */
  private static final int DISK_SPACE_FACTOR = 4;

  private final ClusterView cluster;
  private final Supplier<CompletableFuture<Void>> readBarrier;
  private final StorageCipher cipher;
  private final AtomicReference<@Nullable Upload> upload = new AtomicReference<>();

  public RestoreService(
      ClusterView cluster, Supplier<CompletableFuture<Void>> readBarrier, StorageCipher cipher) {
    this.cluster = cluster;
    this.readBarrier = readBarrier;
    this.cipher = cipher;
  }

  /** Begins to restore a backup of this length. The revision of the result is the restore's id. */
  public Operation<Done> begin(long length, boolean keepTokens) {
    checkArgument(length > 0, "The backup must not be empty.");
    return Operation.readThenWrite(
            "restore.begin",
            Permission.OPERATOR,
            context ->
                context
                    .resume(cluster.memberStatuses())
                    .thenApply(
                        reports -> reports.stream().flatMap(it -> it.status().stream()).toList())
                    .thenCompose(members -> begin(context, members, length, keepTokens)))
        .withResources(keepTokens ? "with tokens" : "without tokens")
        .ignoringIdempotencyKey()
        .certificateOnly();
  }

  private CompletableFuture<Done> begin(
      Context.Write context, List<MemberStatus> members, long length, boolean keepTokens) {
    requireDiskSpace(members, length);
    Upload.Terms terms =
        new Upload.Terms(length, roomForRows(members), keepTokens, context.principal().name());
    return context
        .proposeOrFail(new RestoreChange.Begin())
        .thenCompose(done -> context.blocking(() -> expect(done, terms)));
  }

  /**
   * The leader admits a restore at the row limit, so the upload must check that the backup fits.
   * The current data is cleared before that is loaded, but the overhead stays, and grows meanwhile.
   */
  private LongSupplier roomForRows(List<MemberStatus> members) {
    long maxTotal =
        members.stream()
            .flatMap(member -> member.rows().stream())
            .mapToLong(ClientShortagePolicy::maxTotalAfterRestore)
            .min()
            .orElse(Long.MAX_VALUE);
    return () ->
        Math.max(0, maxTotal - cluster.self().get().rows().map(RowCount::overhead).orElse(0L));
  }

  private static void requireDiskSpace(List<MemberStatus> members, long length) {
    for (MemberStatus member : members) {
      DiskSpace disk = member.disk();
      long needed = saturatedAdd(disk.reserve(), saturatedMultiply(DISK_SPACE_FACTOR, length));
      if (disk.free() < needed) {
        throw StoreError.DISK_SPACE_LOW.fault(
            "%s needs %s free bytes for the restore, but has %s. If its backups share that disk, move some.",
            member.member().node(), needed, disk.free());
      }
    }
  }

  private Done expect(Done begun, Upload.Terms terms) {
    Upload next = new Upload(begun.revision(), terms, cipher.keys(), cipher.state());
    Optional.ofNullable(upload.getAndSet(next)).ifPresent(Upload::close);
    return begun;
  }

  /** Verifies and stages the next part of the backup. */
  public Operation<Done> upload(long id, long offset, Bytes part) {
    return Operation.readThenWrite(
            "restore.upload",
            Permission.OPERATOR,
            context -> {
              Upload current = upload.get();
              if (current == null || current.id() != id) {
                throw AdminError.RESTORE_INTERRUPTED.fault(
                    "Restore %s has ended or began on another member, or this one has restarted.",
                    id);
              }
              return cipher
                  .sealer(context)
                  .thenCompose(
                      sealer -> context.blocking(() -> current.stage(offset, part, sealer)))
                  .thenCompose(context::proposeOrFail);
            })
        .withResources(Long.toString(id))
        .ignoringIdempotencyKey()
        .certificateOnly();
  }

  /** Stops writes, or renews the freeze. A restore whose commit would be refused stops none. */
  public Operation<Done> freeze(long id, boolean destroyKeys) {
    return step(
            "restore.freeze",
            state -> {
              boolean isFirst =
                  RestoreTable.current(state)
                      .filter(it -> it.id() == id && it.phase() == Restore.Phase.STAGED)
                      .isPresent();
              if (isFirst && !destroyKeys) {
                new KeyComparison(state).requireNoLoss();
              }
              return new RestoreChange.Step(id, Action.FREEZE);
            })
        .withResources(Long.toString(id));
  }

  /** Commits a frozen restore, unless that would destroy a client's key without consent. */
  public Operation<Done> commit(long id, boolean destroyKeys) {
    return step(
            "restore.commit",
            state -> {
              // Refuses a restore that is not frozen yet, because its keys can still change.
              StateMachine.dryRun(state, new RestoreChange.Step(id, Action.COMMIT))
                  .result()
                  .toResult()
                  .orThrow();
              KeyComparison keys = new KeyComparison(state);
              if (!destroyKeys) {
                keys.requireNoLoss();
              }
              return keys.commit(id);
            })
        .withResources(Long.toString(id), destroyKeys ? "may destroy keys" : "keeps keys");
  }

  private static Operation<Done> step(String name, Function<State, RestoreChange> prepare) {
    return Operation.readThenWrite(
            name,
            Permission.OPERATOR,
            context ->
                context
                    .blocking(() -> prepare.apply(context.unguardedState()))
                    .thenCompose(context::proposeOrFail))
        .certificateOnly();
  }

  public Operation<Done> abandon(long id) {
    return Operation.proposing(
            "restore.abandon", Permission.OPERATOR, new RestoreChange.Step(id, Action.ABANDON))
        .withResources(Long.toString(id))
        .certificateOnly();
  }

  /** Reports on a restore. It passes its own barrier, because no ordinary read is served then. */
  public Operation<RestoreStatus> status(long id) {
    return Operation.localRead(
            "restore.status",
            Permission.OPERATOR,
            context ->
                context
                    .resume(readBarrier.get())
                    .thenApply(current -> statusOf(id, context.state())))
        .auditOnlyIfDenied()
        .certificateOnly();
  }

  private static RestoreStatus statusOf(long id, State state) {
    Optional<Restore> restore = RestoreTable.current(state).filter(it -> it.id() == id);
    if (restore.isPresent() && restore.get().phase() != Restore.Phase.DISCARDING) {
      return new RestoreStatus(
          restore.get().phase().isCommitted() ? Outcome.COMMITTED : Outcome.UNDECIDED,
          RestoreTable.batchesStaged(state),
          RestoreTable.batchesTaken(state));
    }
    long committed = RestoreTable.lastCommitted(state);
    Outcome ended = committed < id ? Outcome.ABANDONED : Outcome.SUPERSEDED;
    return new RestoreStatus(committed == id ? Outcome.FINISHED : ended, 0, 0);
  }

  /** Forgets the keys of a backup that is no longer being uploaded. Call this periodically. */
  public void releaseEndedUpload(State stored) {
    Upload current = upload.get();
    if (current != null
        && stored.revision() >= current.id()
        && RestoreTable.current(stored).filter(it -> it.id() == current.id()).isEmpty()
        && upload.compareAndSet(current, null)) {
      current.close();
    }
  }

  @Override
  public void close() {
    Optional.ofNullable(upload.getAndSet(null)).ifPresent(Upload::close);
  }
}
