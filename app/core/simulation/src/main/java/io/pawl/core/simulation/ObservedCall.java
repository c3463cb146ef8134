// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.call.CallMode;
import io.pawl.core.internal.replica.call.CallObserver;
import io.pawl.core.internal.replica.call.CallObserver.Discard;
import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.core.internal.replica.transaction.RowDecoder;
import io.pawl.core.simulation.Commits.Change;
import io.pawl.core.simulation.Commits.Commit;
import io.pawl.core.simulation.Timeline.Activity;
import io.pawl.core.simulation.Timeline.Mark;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds one transaction or read to the timeline: why its function runs again, what it commits, and
/// how it ends. It also disturbs the call in two ways that a real node does too, but far too rarely
/// for a test to notice:
///
/// - It may force the function to run again, as a node does if it is short of memory. A forced
///   rerun takes no time, so it changes nothing else about a run.
/// - It may [pause][Pauses] the caller after the commit.
final class ObservedCall implements CallObserver.Runs {
  private static final String AFTER_FAILED_ATTEMPT = ", after a failed attempt";

  private final World world;
  private final SimulatedNode node;
  private final Pauses pauses;
  private final CallMode mode;
  private final Activity call;
  private final boolean isForcedToRerun;

  private int runs;
  private Supplier<String> reasonForRerun = () -> AFTER_FAILED_ATTEMPT;

  // What is known about the latest run.
  private long revisionRead;
  private Map<Bytes, RowDecoder> decoders = new HashMap<>();
  private Optional<Changes> changes = Optional.empty();
  private Optional<Commit> commit = Optional.empty();

  /// Incomplete while the caller is paused.
  private CompletableFuture<?> resumption = CompletableFuture.completedFuture(null);

  ObservedCall(World world, SimulatedNode node, Pauses pauses, CallMode mode) {
    this.world = world;
    this.node = node;
    this.pauses = pauses;
    this.mode = mode;
    this.call = world.timeline().startCall(node, mode, world.callers().current());
    this.isForcedToRerun = world.decideToRerun();
  }

  // The runs.

  @Override
  public void onRun() {
    if (++runs > 1) {
      call.record(Mark.RERUN, "runs its function again", reasonForRerun);
    }
    reasonForRerun = () -> AFTER_FAILED_ATTEMPT;
    revisionRead = node.replica().applier().revision();
    decoders = new HashMap<>();
    changes = Optional.empty();
  }

  @Override
  public void onWrite(Bytes key, RowDecoder decoder) {
    decoders.put(key, decoder);
  }

  @Override
  public boolean forcesRerun() {
    return isForcedToRerun && runs == 1;
  }

  @Override
  public void onChanges(Changes wanted) {
    changes = Optional.of(wanted);
  }

  @Override
  public void onCommitStart(RequestId id) {
    WrittenRows rows = new WrittenRows(changes.orElseThrow().writes(), decoders);
    commit = Optional.of(world.commits().start(id, call, rows));
  }

  @Override
  public void onDiscard(Discard reason) {
    commit.ifPresent(world.commits()::discard);
    commit = Optional.empty();
    reasonForRerun =
        switch (reason) {
          case CONFLICT -> explainConflict();
          case ROWS_CLAIMED -> () -> ", after waiting for its turn";
          case ROWS_MAY_BE_STALE -> () -> ", because it may have read stale rows";
          case FORCED -> () -> ", as a node may at any time";
        };
  }

  /// Names the commit that changed a row that the run read. That commit may still be pending,
  /// because a node also gives up a run in advance if several others are committing such a row.
  private Supplier<String> explainConflict() {
    Footprint keys = changes.orElseThrow().keysRead();
    Optional<Change> cause =
        world
            .commits()
            .firstChangeAfter(revisionRead, keys)
            .or(() -> world.commits().firstPendingChange(keys));
    return () ->
        ", after a conflict"
            + cause.map(it -> " on %s with %s".formatted(it.row(), it.writer())).orElse("");
  }

  // The end.

  void onOutcome(@Nullable Object value, @Nullable Throwable thrown) {
    if (thrown != null) {
      call.recordEnd(null, thrown, commit.map(ObservedCall::explainDoubt).orElse(() -> ""));
    } else if (commit.isEmpty()) {
      call.recordEnd(value, null, () -> mode == CallMode.TRANSACT ? ", and writes nothing" : "");
    } else if (commit.get().hasTakenEffect() && pauses.decideToPause()) {
      resumption = pause(commit.get()).thenRun(() -> call.recordEnd(value, null));
    } else {
      call.recordEnd(value, null);
    }
  }

  /// Says what became of the commit of a failed call. It can take effect long after the failure, so
  /// the supplier looks again when the timeline is read.
  private static Supplier<String> explainDoubt(Commit commit) {
    if (commit.hasTakenEffect()) {
      return () -> ", although it took effect";
    }
    return () ->
        commit.hasTakenEffect()
            ? ", and takes effect later"
            : ", and has not committed " + commit.rows().describe();
  }

  /// Pauses the caller until shortly after a later commit has changed a row that it read or wrote.
  private CompletableFuture<?> pause(Commit own) {
    Changes committed = changes.orElseThrow();
    Footprint keys =
        Footprint.of(
            Stream.of(committed.keysRead(), committed.keysWritten())
                .map(Footprint::ranges)
                .flatMap(List::stream));
    CompletableFuture<Change> change =
        world.commits().awaitChangeAfter(own.revision().join(), keys);
    call.record(Mark.PAUSE, "is about to return, but its thread is paused");
    return pauses
        .start(node, change)
        .thenRun(() -> {
          change.cancel(false); // Takes effect only if no such commit came in time.
          call.record(Mark.RESUMPTION, "resumes", () -> explainResumption(change));
        });
  }

  private static String explainResumption(CompletableFuture<Change> change) {
    return change.isCancelled()
        ? ""
        : " after %s changed %s".formatted(change.join().writer(), change.join().row());
  }

  /// Holds back the result while the caller is paused.
  @Override
  public Executor returningOn(Executor callbacks) {
    return task ->
        callbacks.execute(() -> {
          if (!resumption.isDone()) {
            world.time().waitFor(resumption);
          }
          task.run();
        });
  }
}
