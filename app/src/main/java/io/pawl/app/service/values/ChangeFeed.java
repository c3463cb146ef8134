// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.values;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.pipeline.Context;
import io.pawl.domain.ChangeTable;
import io.pawl.domain.Page;
import io.pawl.domain.State;
import io.pawl.domain.StateMachine;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.value.ChangedValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The changes of values, as this member applies them. The caller is authorized again for every
 * batch, and a read barrier once a second ends the feed if this member has lost the quorum.
 */
public final class ChangeFeed {
  private static final Duration HEARTBEAT = Duration.ofSeconds(1);

  private final Context context;
  private final Supplier<CompletableFuture<?>> nextCommit;
  private final String prefix;

  private long delivered;
  private CompletableFuture<Void> heartbeat;

  /** A change, and the revision that made it. */
  public record Event(long revision, ChangedValue value) {}

  /** The changes since the previous batch, up to a revision. A heartbeat has no events. */
  public record Batch(List<Event> events, long revision) {}

  ChangeFeed(
      Context context, Supplier<CompletableFuture<?>> nextCommit, String prefix, long after) {
    this.context = context;
    this.nextCommit = nextCommit;
    this.prefix = prefix;
    this.delivered = after;
    requireRetained(context.state());
    this.heartbeat = context.after(HEARTBEAT);
  }

  /** Waits for the next batch. A failure ends the feed. Call it again only after it completes. */
  public CompletableFuture<Batch> next() {
    return poll()
        .whenComplete(
            (batch, failure) -> {
              if (failure != null) {
                context.streamEnded();
              }
            });
  }

  private CompletableFuture<Batch> poll() {
    // Taken before the read, so that a commit during the read is not missed.
    CompletableFuture<?> commit = nextCommit.get();
    return context.blocking(this::read).thenCompose(batch -> deliver(batch, commit));
  }

  private CompletableFuture<Batch> deliver(Batch batch, CompletableFuture<?> commit) {
    // Authorizing after the read ensures that the batch has nothing that followed a revocation.
    context.authorize();
    delivered = batch.revision();
    if (heartbeat.isDone()) {
      heartbeat = context.after(HEARTBEAT);
      return context.barrier().thenApply(confirmed -> batch);
    }
    if (!batch.events().isEmpty()) {
      return completedFuture(batch);
    }
    return delivered < context.state().revision()
        ? poll()
        : context.resume(CompletableFuture.anyOf(commit, heartbeat)).thenCompose(woken -> poll());
  }

  private Batch read() {
    State state = context.state();
    // Read before the scan, which therefore sees every change up to it.
    long revision = Math.max(delivered, state.revision());
    Page<ChangeTable.ChangeSet> changes = state.changes().after(delivered);
    requireRetained(state);
    List<Event> events = new ArrayList<>();
    long last = delivered;
    for (ChangeTable.ChangeSet change : changes.items()) {
      last = change.revision();
      change.values().stream()
          .filter(value -> value.name().value().startsWith(prefix))
          .forEach(value -> events.add(new Event(change.revision(), value)));
    }
    return new Batch(events, changes.hasMore() ? last : Math.max(last, revision));
  }

  /** A client that reads more slowly than others write must be told, not miss changes. */
  private void requireRetained(State state) {
    long newest = state.revision();
    if (delivered < newest - StateMachine.CHANGE_RETENTION) {
      throw new Fault(
          Sentinel.CHANGES_FORGOTTEN,
          "The changes after revision %s have been compacted. The latest revision is %s."
              .formatted(delivered, newest));
    }
  }
}
