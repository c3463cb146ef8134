// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Makes accounts take turns at a first-come, first-served resource, such as a thread pool. Each
 * account has a window of work in progress, and its other tasks wait here. However long one
 * account's backlog is, another account's task finds only that window ahead of it.
 *
 * <p>This class does not limit the backlog: a task's memory is charged to its request. Thread-safe.
 */
public final class FairQueue {
  private final long window;

  @GuardedBy("this")
  private final Map<Account, Lane> lanes = new HashMap<>();

  private record Ticket(long weight, CompletableFuture<Void> turn) {}

  private static final class Lane {
    final Set<Ticket> waiting = new LinkedHashSet<>();
    long runningWeight;
  }

  /**
   * @param window a task starts once its account's running tasks weigh less than this
   */
  public FairQueue(long window) {
    this.window = window;
  }

  /**
   * Starts a task when it is the account's turn. Canceling the result removes it from the queue.
   *
   * @param weight must be positive
   * @param executor starts the task if it had to wait
   */
  public <T> CompletableFuture<T> submit(
      Account account, long weight, Executor executor, Supplier<CompletableFuture<T>> task) {
    Ticket ticket = new Ticket(weight, new CompletableFuture<>());
    CompletableFuture<T> result =
        enter(account, ticket)
            ? ticket.turn().thenCompose(turn -> task.get())
            : ticket.turn().thenComposeAsync(turn -> task.get(), executor);
    var unused =
        result.whenComplete(
            (value, failure) -> leave(account, ticket).forEach(next -> next.turn().complete(null)));
    return result;
  }

  /** Returns whether the task may start now. */
  private synchronized boolean enter(Account account, Ticket ticket) {
    Lane lane = lanes.computeIfAbsent(account, absent -> new Lane());
    if (lane.runningWeight >= window) {
      lane.waiting.add(ticket);
      return false;
    }
    lane.runningWeight += ticket.weight();
    ticket.turn().complete(null);
    return true;
  }

  /** Returns the tickets whose turn has come. */
  private synchronized List<Ticket> leave(Account account, Ticket ticket) {
    Lane lane = requireNonNull(lanes.get(account));
    if (!lane.waiting.remove(ticket)) {
      lane.runningWeight -= ticket.weight();
    }
    List<Ticket> admitted = new ArrayList<>();
    Iterator<Ticket> waiting = lane.waiting.iterator();
    while (waiting.hasNext() && lane.runningWeight < window) {
      Ticket next = waiting.next();
      waiting.remove();
      lane.runningWeight += next.weight();
      admitted.add(next);
    }
    if (lane.runningWeight == 0) {
      lanes.remove(account);
    }
    return admitted;
  }
}
