// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.secrets.features.kv.service.ChangeCache.Segment;
import io.pawl.secrets.server.pipeline.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The changes of the values under a prefix, as this member applies them. A feed is only a cursor:
 * between batches it holds no changes, however far behind its client is. The caller is authorized
 * again for every batch, which only has the events that its current policies reveal. The feed ends
 * if this member loses the quorum, or if the mount is upgraded or removed.
 */
public final class ChangeFeed {
  /** A batch ends with the event that brings it to this size, even within a revision. */
  private static final int MAX_BATCH_BYTES = 4 << 10;

  /** A read starts no further segment once it has examined this many events and segments. */
  private static final int MAX_EXAMINED = 4096;

  private final Context.Stream context;
  private final ChangeHub hub;
  private final ValuePrefix prefix;
  private final String keyPrefix;
  private final CompletableFuture<Void> outage;

  /** Every change up to this revision has been read. */
  private long after;

  /** How many events of the segment after that revision have been read as well. */
  private int offset;

  /**
   * The next changes. A heartbeat has no events.
   *
   * @param revision all changes up to this one have been delivered
   */
  public record Batch(List<FeedEvent> events, long revision) {}

  ChangeFeed(Context.Stream context, ChangeHub hub, ValuePrefix prefix, long after) {
    ChangeCache.requireRetained(context.state(), after);
    this.context = context;
    this.hub = hub;
    this.prefix = prefix;
    // If the caller may not list the prefix's completions, follow only the exact name and its
    // directory. Filtering events is not enough: their heartbeats would confirm a guessed name.
    String followed = prefix.mayBeCompleted(context) ? prefix.text() : prefix.text() + "/";
    this.keyPrefix = FeedEvent.key(prefix.mount().id(), followed);
    this.outage = hub.nextOutage();
    this.after = after;
  }

  /** Waits for the next batch. A failure ends the feed. Call it again only after it completes. */
  public CompletableFuture<Batch> next() {
    return completedFuture(null)
        .thenCompose(started -> awaitChange().orElseGet(this::catchUp))
        .thenCompose(this::deliver)
        .whenComplete(
            (batch, failure) -> {
              if (failure != null) {
                context.streamEnded();
              }
            });
  }

  private CompletableFuture<Batch> deliver(Batch batch) {
    // Authorizing after the read ensures that the batch has nothing that followed a revocation.
    context.authorize();
    Batch visible =
        new Batch(
            batch.events().stream()
                .filter(event -> prefix.reveals(event.value().name(), context))
                .toList(),
            batch.revision());
    return outage.isDone() ? outage.thenApply(never -> visible) : completedFuture(visible);
  }

  private CompletableFuture<Batch> catchUp() {
    return hub.inTurn(context, after, this::readOrWait).thenCompose(Function.identity());
  }

  /**
   * Reads a batch, or starts to wait in the same turn, before a busy member can get ahead again. A
   * feed that finds nothing but is still behind reports its progress with a heartbeat.
   */
  private CompletableFuture<Batch> readOrWait() {
    Batch batch = read();
    return batch.events().isEmpty()
        ? awaitChange().orElse(completedFuture(batch))
        : completedFuture(batch);
  }

  /** Waits for a change, or returns empty if there is more to read first. */
  private Optional<CompletableFuture<Batch>> awaitChange() {
    return hub.awaitChange(context, keyPrefix, after)
        .map(wakeup -> wakeup.thenCompose(this::readAfter));
  }

  private CompletableFuture<Batch> readAfter(long unmatched) {
    after = Math.max(after, unmatched);
    return hub.inTurn(context, after, this::read);
  }

  /** Reads the next batch, scanning the store at most once. */
  private Batch read() {
    List<FeedEvent> batch = new ArrayList<>();
    int bytes = 0;
    int examined = 0;
    Optional<Segment> segment = hub.read(after);
    while (segment.isPresent() && examined < MAX_EXAMINED) {
      List<FeedEvent> events = segment.get().events();
      while (offset < events.size()) {
        if (bytes >= MAX_BATCH_BYTES) {
          return new Batch(batch, after);
        }
        FeedEvent event = events.get(offset++);
        if (event.value().name().value().startsWith(prefix.text())
            && event.key().startsWith(keyPrefix)) {
          batch.add(event);
          bytes += event.size();
        }
      }
      examined += events.size() + 1;
      after = segment.get().through();
      offset = 0;
      segment = hub.cached(after);
    }
    return new Batch(batch, after);
  }
}
