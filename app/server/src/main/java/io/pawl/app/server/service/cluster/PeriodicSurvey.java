// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import io.pawl.app.server.service.cluster.ClusterView.Report;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps a member informed about all members, at the cost of one request to each per survey. Surveys
 * may overlap, so that a member that never responds does not make them less frequent. Thread-safe.
 */
public final class PeriodicSurvey implements Runnable {
  /** How often to call {@link #run}. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  /** The leader admits proposals by what it learns, so it surveys more often than the others. */
  private static final int INTERVALS_PER_FOLLOWER_SURVEY = 2;

  private final Supplier<CompletableFuture<List<Report>>> survey;
  private final BooleanSupplier isLeader;
  private final List<Consumer<List<Report>>> listeners;

  private long intervals;
  private long lastDelivered = -1;
  private volatile List<Report> latest = List.of();

  /**
   * @param listeners receive one survey at a time, and never an older one after a newer one. They
   *     must not block
   */
  public PeriodicSurvey(
      Supplier<CompletableFuture<List<Report>>> survey,
      BooleanSupplier isLeader,
      List<Consumer<List<Report>>> listeners) {
    this.survey = survey;
    this.isLeader = isLeader;
    this.listeners = List.copyOf(listeners);
  }

  /** Starts a survey if one is due, without waiting for it. */
  @Override
  public void run() {
    long interval = nextInterval();
    if (interval % INTERVALS_PER_FOLLOWER_SURVEY == 0 || isLeader.getAsBoolean()) {
      var unused = survey.get().thenAccept(reports -> deliver(interval, reports));
    }
  }

  /** Returns the most recent survey, which is empty until the first one has completed. */
  public List<Report> latest() {
    return latest;
  }

  private synchronized long nextInterval() {
    return intervals++;
  }

  private synchronized void deliver(long interval, List<Report> reports) {
    if (interval > lastDelivered) {
      lastDelivered = interval;
      latest = reports;
      listeners.forEach(listener -> listener.accept(reports));
    }
  }
}
